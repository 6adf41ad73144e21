package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.metastore.disk.DurableFiles;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Moves a log from the library's database into segments in the same directory. The database is the
 * log until the {@link SegmentList} exists, and the segments are from then on.
 */
final class LogMove {
    private static final int WRITE_BYTES = 1 << 20;
    private static final int WRITE_ENTRIES = 4096;

    private LogMove() {}

    /** Copies all entries, and then writes the list. Without a list, no segment stays. */
    static SegmentLog copy(LogStorage from, Path directory) throws IOException {
        SegmentLog to = null;
        try {
            long first = from.getFirstLogIndex();
            to =
                    SegmentLog.create(
                            directory, first, SegmentLog.SEGMENT_BYTES, SegmentLog.Sync.DATA);
            long last = from.getLastLogIndex();
            while (to.endIndex() <= last) {
                to.append(read(from, to.endIndex(), last));
            }
            to.publish();
            return to;
        } catch (IOException e) {
            if (to != null) {
                to.close();
            }
            if (!SegmentList.isIn(directory)) {
                remove(directory, SegmentFiles::isSegment);
            }
            throw e;
        }
    }

    private static List<LogEntry> read(LogStorage from, long first, long last) throws IOException {
        List<LogEntry> entries = new ArrayList<>();
        long end = Math.min(last + 1, first + WRITE_ENTRIES);
        long bytes = 0;
        for (long index = first; index < end && bytes < WRITE_BYTES; index++) {
            LogEntry entry = from.getEntry(index);
            if (entry == null) {
                throw new IOException("cannot read entry " + index);
            }
            entries.add(entry);
            bytes += entry.getData() == null ? 0 : entry.getData().remaining();
        }
        return entries;
    }

    /**
     * Must come before the segments get further entries. Otherwise, a member that loses its list
     * would start with the older log instead of stopping.
     */
    static void removeDatabase(Path directory) throws IOException {
        remove(directory, file -> !SegmentFiles.isSegment(file) && !SegmentList.is(file));
    }

    private static void remove(Path directory, Predicate<Path> unwanted) throws IOException {
        try (var files = Files.list(directory)) {
            for (Path file : files.filter(Files::isRegularFile).filter(unwanted).toList()) {
                Files.delete(file);
            }
        }
        DurableFiles.sync(directory);
    }
}
