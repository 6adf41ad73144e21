package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import io.metastore.raft.CorruptLogException;
import java.io.FileInputStream;
import java.io.IOException;
import java.io.RandomAccessFile;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.Objects;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * Consecutive entries in a file of {@link Sectors}, and where each of them is. The file may have
 * been another segment before; the stamp tells the sectors apart. Any thread.
 */
final class Segment {
    static final String SUFFIX = ".segment";

    private final Path file;
    private final long number;
    private final long stamp;
    private final long firstIndex;

    /** For each entry, its offset in the payloads and then its length. */
    private int[] places = new int[64];

    private int count;

    /** Of the last segment, from its scan until it is durable. */
    private @Nullable ScannedBytes scanned;

    /**
     * @param number names the file
     */
    Segment(Path directory, long number, long stamp, long firstIndex) {
        this.file = file(directory, number);
        this.number = number;
        this.stamp = stamp;
        this.firstIndex = firstIndex;
    }

    static Path file(Path directory, long number) {
        return directory.resolve(number + SUFFIX);
    }

    Path file() {
        return file;
    }

    long number() {
        return number;
    }

    long stamp() {
        return stamp;
    }

    long firstIndex() {
        return firstIndex;
    }

    /** The index of the next entry. */
    synchronized long endIndex() {
        return firstIndex + count;
    }

    synchronized void add(int offset, int length) {
        if (2 * count == places.length) {
            places = Arrays.copyOf(places, 2 * places.length);
        }
        places[2 * count] = offset;
        places[2 * count + 1] = length;
        count++;
    }

    /**
     * Reads and verifies the entries of the file.
     *
     * @param endIndex where the next segment begins. The last one has {@link Long#MAX_VALUE}, and
     *     only its last write may be incomplete
     * @param buffer is overwritten if the file fits in it
     */
    void scan(long endIndex, byte[] buffer, Consumer<LogEntry> entries) throws IOException {
        if (!Files.exists(file)) {
            throw new CorruptLogException(file + " is missing");
        }
        ByteBuffer sectors;
        // A channel would keep a direct buffer of this size for the thread.
        try (var in = new FileInputStream(file.toFile())) {
            sectors =
                    Files.size(file) <= buffer.length
                            ? ByteBuffer.wrap(buffer, 0, in.readNBytes(buffer, 0, buffer.length))
                            : ByteBuffer.wrap(in.readAllBytes());
        }
        int total = sectors.limit() / Sectors.BYTES;
        int own = 0;
        while (own < total && Sectors.isOwn(sectors, own, stamp)) {
            own++;
        }
        int end = own * Sectors.PAYLOAD_BYTES;
        int offset = 0;
        while (offset < end && endIndex() < endIndex) {
            int length = Sectors.length(sectors, offset);
            if (length == 0) {
                offset = Sectors.count(offset + 1) * Sectors.PAYLOAD_BYTES;
            } else if (length > 0 && length <= end - offset - Integer.BYTES) {
                entries.accept(decode(Sectors.record(sectors, offset, length), endIndex()));
                add(offset, length);
                offset += Sectors.recordBytes(length);
            } else {
                break;
            }
        }
        if (endIndex == Long.MAX_VALUE ? !isEnd(sectors, own, total) : endIndex() < endIndex) {
            throw new CorruptLogException(
                    "entry %d cannot be read at byte %d of %s"
                            .formatted(endIndex(), own * Sectors.BYTES, file));
        }
        if (endIndex == Long.MAX_VALUE) {
            scanned = new ScannedBytes(file, sectors.slice(0, own * Sectors.BYTES));
        }
    }

    /** Makes sure that the disk has the entries that the scan of the last segment has found. */
    void makeDurable(long freeBytes, SegmentLog.Sync sync) throws IOException {
        Objects.requireNonNull(scanned).makeDurable(freeBytes, sync);
        scanned = null;
    }

    /** A write that began after a sector proves that this sector had been synced. */
    private boolean isEnd(ByteBuffer sectors, int sector, int total) {
        for (int later = sector + 1; later < total; later++) {
            if (Sectors.isOwn(sectors, later, stamp)
                    && Sectors.firstOfWrite(sectors, later) > sector) {
                return false;
            }
        }
        return sector == total || !Sectors.isDamaged(sectors, sector);
    }

    /**
     * @param open this segment's file
     */
    LogEntry read(RandomAccessFile open, long index) throws IOException {
        int offset;
        int length;
        synchronized (this) {
            int entry = (int) (index - firstIndex);
            offset = places[2 * entry];
            length = places[2 * entry + 1];
        }
        int within = offset % Sectors.PAYLOAD_BYTES;
        var bytes = new byte[Sectors.count(within + Sectors.recordBytes(length)) * Sectors.BYTES];
        open.seek((long) (offset / Sectors.PAYLOAD_BYTES) * Sectors.BYTES);
        open.readFully(bytes);
        return decode(Sectors.record(ByteBuffer.wrap(bytes), within, length), index);
    }

    private LogEntry decode(byte[] record, long index) {
        LogEntry entry = CheckedEntryCodec.INSTANCE.decoder().decode(record);
        if (entry == null || entry.getId().getIndex() != index) {
            throw new CorruptLogException(
                    "the checksum of entry %d in %s is wrong".formatted(index, file));
        }
        return entry;
    }
}
