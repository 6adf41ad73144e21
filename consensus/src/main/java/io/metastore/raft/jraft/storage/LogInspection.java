package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.EntryId;
import io.metastore.raft.jraft.storage.DirectoryInspection.LogRange;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongConsumer;

/**
 * Reads a whole log without changing anything, and checks that it continues the newest snapshot.
 * After a disk fault, a member must not start without entries that it has acknowledged. Used once.
 */
final class LogInspection {
    private static final int ENTRIES_PER_REPORT = 1000;

    private final Path directory;
    private final long snapshotIndex;
    private final LongConsumer progress;
    private final List<LogEntry> configurations = new ArrayList<>();
    private long entries;
    private EntryId last = EntryId.NONE;

    /**
     * @param snapshotIndex last index in the newest snapshot, 0 when there is none
     */
    LogInspection(Path directory, long snapshotIndex) {
        this(directory, snapshotIndex, entries -> {});
    }

    /**
     * @param progress called now and then with the number of entries read so far
     */
    LogInspection(Path directory, long snapshotIndex, LongConsumer progress) {
        this.directory = directory;
        this.snapshotIndex = snapshotIndex;
        this.progress = progress;
    }

    /** What a start needs of its log, so that it is read only once. */
    record Segments(SegmentList list, List<LogEntry> configurations, EntryId last) {}

    /** Reads a log in either format. */
    LogRange run() throws IOException {
        if (SegmentList.isIn(directory)) {
            var unused = segments();
        } else {
            var unused = database();
        }
        return new LogRange(last.index(), entries, last.term());
    }

    Segments segments() throws IOException {
        if (!SegmentList.isIn(directory)) {
            throw new CorruptLogException("the log is missing");
        }
        SegmentList list = SegmentLog.scan(directory, this::found);
        requireNoGapBefore(list.firstIndex());
        return new Segments(list, configurations, last);
    }

    /** Reads a {@link DatabaseLog}, and returns the index at which it begins. */
    long database() throws IOException {
        long first = DatabaseLog.scan(directory, this::found);
        requireNoGapBefore(first);
        return first;
    }

    private void requireNoGapBefore(long firstIndex) {
        if (firstIndex > snapshotIndex + 1) {
            throw new CorruptLogException("entry " + (snapshotIndex + 1) + " is missing");
        }
    }

    private void found(LogEntry entry) {
        last = new EntryId(entry.getId().getTerm(), entry.getId().getIndex());
        if (entry.getType() == EntryType.ENTRY_TYPE_CONFIGURATION) {
            configurations.add(entry);
        }
        if (++entries % ENTRIES_PER_REPORT == 0) {
            progress.accept(entries);
        }
    }
}
