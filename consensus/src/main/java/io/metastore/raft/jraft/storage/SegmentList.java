package io.metastore.raft.jraft.storage;

import io.metastore.disk.DurableFiles;
import io.metastore.raft.CorruptLogException;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;

/**
 * The file that says which segments are the log. It is replaced as a whole, so each truncation
 * happens completely or not at all. Format: magic, first index, the three numbers of each segment,
 * and the CRC32C of all this. Big-endian.
 *
 * @param firstIndex entries before it are discarded
 * @param segments at least one; each ends where the next begins
 */
record SegmentList(long firstIndex, List<Segment> segments) {
    private static final String NAME = "segments";

    /** Ends with the version of the format. */
    private static final long MAGIC = 0x4d53_5345_474c_0001L;

    private static final int FIXED_BYTES = 2 * Long.BYTES + Integer.BYTES;
    private static final int SEGMENT_BYTES = 3 * Long.BYTES;

    SegmentList {
        segments = List.copyOf(segments);
    }

    static boolean isIn(Path directory) {
        return Files.exists(directory.resolve(NAME));
    }

    static boolean is(Path file) {
        return file.endsWith(NAME);
    }

    static SegmentList read(Path directory) throws IOException {
        Path file = directory.resolve(NAME);
        ByteBuffer bytes = ByteBuffer.wrap(Files.readAllBytes(file));
        if (bytes.limit() < FIXED_BYTES + SEGMENT_BYTES
                || bytes.getInt(bytes.limit() - Integer.BYTES) != checksum(bytes.array())
                || bytes.getLong() != MAGIC) {
            throw new CorruptLogException("the checksum of " + file + " is wrong");
        }
        long firstIndex = bytes.getLong();
        List<Segment> segments = new ArrayList<>();
        while (bytes.remaining() >= SEGMENT_BYTES) {
            segments.add(new Segment(directory, bytes.getLong(), bytes.getLong(), bytes.getLong()));
        }
        return new SegmentList(firstIndex, segments);
    }

    void write(Path directory) throws IOException {
        ByteBuffer bytes = ByteBuffer.allocate(FIXED_BYTES + segments.size() * SEGMENT_BYTES);
        bytes.putLong(MAGIC).putLong(firstIndex);
        for (Segment segment : segments) {
            bytes.putLong(segment.number()).putLong(segment.stamp()).putLong(segment.firstIndex());
        }
        bytes.putInt(checksum(bytes.array()));
        Path file = directory.resolve(NAME);
        Path fresh;
        try {
            fresh = DurableFiles.writeBeside(file, bytes.array());
        } catch (IOException e) {
            throw new LogUnchangedException(e);
        }
        DurableFiles.move(fresh, file);
    }

    private static int checksum(byte[] file) {
        var checksum = new CRC32C();
        checksum.update(file, 0, file.length - Integer.BYTES);
        return (int) checksum.getValue();
    }

    Segment last() {
        return segments.get(segments.size() - 1);
    }

    /** The index of the next entry. */
    long endIndex() {
        return last().endIndex();
    }

    /** The position of the last segment that begins at or before an index. */
    int positionOf(long index) {
        int low = 0;
        int high = segments.size() - 1;
        while (low < high) {
            int middle = (low + high + 1) >>> 1;
            if (segments.get(middle).firstIndex() <= index) {
                low = middle;
            } else {
                high = middle - 1;
            }
        }
        return low;
    }
}
