package io.metastore.etcdwal;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.etcdwal.format.WalEntry;
import io.metastore.etcdwal.format.WalRecord;
import io.metastore.etcdwal.format.WalSnapshot;
import io.metastore.etcdwal.format.WalState;
import java.io.IOException;
import org.jspecify.annotations.Nullable;

/** Decodes the records in the files of a log and verifies their checksums. */
final class RecordReader {
    private static final int METADATA = 1;
    private static final int ENTRY = 2;
    private static final int STATE = 3;
    static final int CHECKSUM = 4;
    private static final int SNAPSHOT = 5;

    private final WalListener listener;
    private final RollingChecksum checksum = new RollingChecksum();
    private @Nullable ByteString metadata;

    RecordReader(WalListener listener) {
        this.listener = listener;
    }

    /**
     * Reads the next file.
     *
     * @param last whether this is the newest file. Only that one may end with an incomplete record
     * @return whether the file ends with an incomplete record
     */
    boolean read(Segment segment, boolean last, long bytesBefore, long total) throws IOException {
        var frames = new SegmentReader(segment);
        for (Frame frame = frames.next(); frame != null; frame = frames.next()) {
            WalRecord record = record(frames, frame);
            if (record == null) {
                break;
            }
            tell(frames, record);
            frames.accept(frame);
            listener.read(bytesBefore + frames.position(), total);
        }
        if (frames.isTorn() && !last) {
            throw frames.corrupt("a record is incomplete, but the log continues in the next file");
        }
        return frames.isTorn();
    }

    /** Decodes the record of a frame. Returns null if the log ends before it. */
    private @Nullable WalRecord record(SegmentReader frames, Frame frame) throws IOException {
        try {
            WalRecord record = WalRecord.parseFrom(frame.bytes());
            if (record.getType() == CHECKSUM) {
                return record;
            }
            int before = checksum.value();
            checksum.update(record.getData());
            if (checksum.value() == record.getCrc()) {
                return record;
            }
            checksum.set(before);
            frames.reject(frame, "the checksum of a record is wrong");
        } catch (InvalidProtocolBufferException e) {
            frames.reject(frame, "this is not a record");
        }
        return null;
    }

    private void tell(SegmentReader frames, WalRecord record) {
        ByteString data = record.getData();
        try {
            switch ((int) record.getType()) {
                case METADATA -> keep(frames, data);
                case ENTRY -> listener.entry(entry(frames, data));
                case STATE -> listener.state(state(frames, data));
                case CHECKSUM -> goOn(frames, record.getCrc());
                case SNAPSHOT -> listener.snapshot(WalSnapshot.parseFrom(data));
                default ->
                        throw frames.corrupt(
                                "records of type " + record.getType() + " are not known");
            }
        } catch (InvalidProtocolBufferException e) {
            throw frames.corrupt("a record of type " + record.getType() + " cannot be read");
        }
    }

    /** The checksum does not cover the type, so this also checks that the data matches the type. */
    private static WalEntry entry(SegmentReader frames, ByteString data)
            throws InvalidProtocolBufferException {
        WalEntry entry = WalEntry.parseFrom(data);
        if (entry.getType() != 0 && entry.getData().isEmpty()) {
            throw frames.corrupt("an entry of type " + entry.getType() + " is empty");
        }
        return entry;
    }

    private static WalState state(SegmentReader frames, ByteString data)
            throws InvalidProtocolBufferException {
        WalState state = WalState.parseFrom(data);
        if (state.getTerm() == 0 || !state.getUnknownFields().asMap().isEmpty()) {
            throw frames.corrupt("the state cannot be read");
        }
        return state;
    }

    private void keep(SegmentReader frames, ByteString newMetadata) {
        if (metadata != null && !metadata.equals(newMetadata)) {
            throw frames.corrupt("this record belongs to another member");
        }
        metadata = newMetadata;
    }

    /** The first file may continue from one that has been deleted. */
    private void goOn(SegmentReader frames, int crc) {
        if (checksum.value() != 0 && checksum.value() != crc) {
            throw frames.corrupt("it does not continue the previous file");
        }
        checksum.set(crc);
    }
}
