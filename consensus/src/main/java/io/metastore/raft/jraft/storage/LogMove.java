package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import io.metastore.disk.DurableFiles;
import io.metastore.raft.CorruptLogException;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;

/**
 * Moves a {@link DatabaseLog} into segments in the same directory, before its member starts. The
 * database is the log until the {@link SegmentList} exists, and the segments are from then on. The
 * caller holds the {@link DirectoryLock}.
 */
public final class LogMove {
    private static final int WRITE_BYTES = 1 << 20;
    private static final int WRITE_ENTRIES = 4096;

    private final Path root;
    private final DataDirectory files;
    private final Path directory;

    /**
     * @param root the directory with the log, vote and snapshots of a member
     */
    public LogMove(Path root) {
        this.root = root;
        files = new DataDirectory(root);
        directory = files.log();
    }

    /** Whether the log is still in the database. */
    public boolean isDue() {
        return DatabaseLog.isIn(directory) && !SegmentList.isIn(directory);
    }

    /**
     * Throws a {@link CorruptLogException} if a member that must have a log has none in either
     * format.
     */
    public void requireLog() {
        try {
            if (!SegmentList.isIn(directory)
                    && !isDue()
                    && new DirectoryInspection(root).term() > 0) {
                throw new CorruptLogException("the log is missing");
            }
        } catch (CorruptLogException e) {
            throw files.corrupt(e);
        }
    }

    /**
     * Copies all entries, and then makes the copy the log. If that fails, no segment stays.
     *
     * @param beforeSwitch runs when the copy is complete
     * @throws CorruptLogException if the database is damaged
     */
    public void copy(Runnable beforeSwitch) throws IOException {
        try {
            // A first start may have ended while it created the database. It has no entries then.
            boolean hasEntries = new DirectoryInspection(root).term() > 0;
            var inspection =
                    new LogInspection(directory, SnapshotFiles.newestIndex(files.snapshots()));
            write(hasEntries ? inspection.database() : 1, hasEntries, beforeSwitch);
        } catch (CorruptLogException e) {
            throw files.corrupt(e);
        }
    }

    private void write(long first, boolean hasEntries, Runnable beforeSwitch) throws IOException {
        try (var to =
                SegmentLog.create(
                        directory, first, SegmentLog.SEGMENT_BYTES, SegmentLog.Sync.DATA)) {
            if (hasEntries) {
                var batches = new Batches(to);
                var _ = DatabaseLog.scan(directory, batches);
                batches.flush();
            }
            beforeSwitch.run();
            to.publish();
        } finally {
            if (!SegmentList.isIn(directory)) {
                remove(SegmentFiles::isSegment);
            }
        }
    }

    /** Each append waits for the disk, so it takes many entries. */
    private static final class Batches implements DatabaseLog.Entries {
        private final SegmentLog to;
        private final List<LogEntry> waiting = new ArrayList<>();
        private long bytes;

        Batches(SegmentLog to) {
            this.to = to;
        }

        @Override
        public void accept(LogEntry entry) throws IOException {
            waiting.add(entry);
            bytes += entry.getData() == null ? 0 : entry.getData().remaining();
            if (bytes >= WRITE_BYTES || waiting.size() == WRITE_ENTRIES) {
                flush();
            }
        }

        void flush() throws IOException {
            if (!waiting.isEmpty()) {
                to.append(waiting);
                waiting.clear();
                bytes = 0;
            }
        }
    }

    /**
     * Deletes what is left of the database once the segments are the log. This must come before
     * they get further entries. Otherwise, a member that loses its list would start with the older
     * log instead of stopping.
     */
    public void removeDatabase() throws IOException {
        if (SegmentList.isIn(directory)) {
            remove(file -> !SegmentFiles.isSegment(file) && !SegmentList.is(file));
        }
    }

    private void remove(Predicate<Path> unwanted) throws IOException {
        List<Path> found;
        try (var all = Files.list(directory)) {
            found = all.filter(Files::isRegularFile).filter(unwanted).toList();
        }
        if (found.isEmpty()) {
            return;
        }
        // After a kill, only the system's cache may have the name of the list.
        DurableFiles.sync(directory);
        for (Path file : found) {
            Files.delete(file);
        }
        DurableFiles.sync(directory);
    }
}
