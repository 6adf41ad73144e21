package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
import io.metastore.log.LogLine;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.EntryId;
import io.metastore.raft.Operations;
import java.io.IOException;
import java.nio.file.Path;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A member's log as the library sees it. It is in the library's RocksDB, which older programs can
 * read, until the cluster allows a {@link SegmentLog}. The next append then moves it there. One
 * thread of the library changes the log, any thread reads.
 */
public final class RaftLog implements LogStorage {
    private static final Logger LOG = Logger.getLogger(RaftLog.class);

    @FunctionalInterface
    private interface Change {
        void apply(SegmentLog log) throws IOException;
    }

    private final Path directory;
    private final BooleanSupplier segmentsAllowed;
    private final ConsensusObserver observer;
    private final RecentEntries recent = new RecentEntries();
    private final Operations operations = new Operations();
    private final LongAdder writtenBytes = new LongAdder();

    private record ShrinkRequest(long index, CompletableFuture<Void> done) {}

    private final Queue<ShrinkRequest> shrinkRequests = new ConcurrentLinkedQueue<>();
    private final LogInspection.@Nullable Segments scanned;

    /** Not used once there are segments. Readers hold the lock of this, so that it stays open. */
    private volatile @Nullable DatabaseLog database;

    private volatile @Nullable SegmentLog segments;
    private volatile Consumer<LogEntry> appending = entry -> {};

    /** The last entry on the disk. Its term is 0 after the end of the log was discarded. */
    private volatile EntryId synced = EntryId.NONE;

    private boolean databaseOpen;
    private boolean moveTried;
    private boolean failed;

    /**
     * @param scanned null if the log has no segments
     */
    RaftLog(
            Path directory,
            LogInspection.@Nullable Segments scanned,
            BooleanSupplier segmentsAllowed,
            ConsensusObserver observer) {
        this.directory = directory;
        this.scanned = scanned;
        this.segmentsAllowed = segmentsAllowed;
        this.observer = observer;
    }

    private DatabaseLog database() {
        return Objects.requireNonNull(database);
    }

    @Override
    public synchronized boolean init(LogStorageOptions options) {
        if (!open(options)) {
            return false;
        }
        long last = getLastLogIndex();
        synced = new EntryId(last == 0 ? 0 : getTerm(last), last);
        return true;
    }

    private boolean open(LogStorageOptions options) {
        if (scanned == null) {
            LibrarySettings.applyToDatabase();
            var syncing = new RaftOptions();
            syncing.setSync(true);
            syncing.setOpenStatistics(false);
            database = new DatabaseLog(directory.toString(), syncing);
            databaseOpen = true;
            return database().init(options);
        }
        try {
            var list = scanned.list();
            segments =
                    SegmentLog.open(
                            directory, list, SegmentLog.SEGMENT_BYTES, SegmentLog.Sync.DATA);
            LogMove.removeDatabase(directory);
        } catch (IOException e) {
            return fail(e);
        }
        scanned.configurations()
                .forEach(entry -> options.getConfigurationManager().add(configuration(entry)));
        return true;
    }

    private static ConfigurationEntry configuration(LogEntry entry) {
        return new ConfigurationEntry(
                entry.getId(),
                new Configuration(entry.getPeers(), entry.getLearners()),
                entry.getOldPeers() == null
                        ? new Configuration()
                        : new Configuration(entry.getOldPeers(), entry.getOldLearners()));
    }

    /** The listener gets each entry before it is written. */
    public void onAppend(Consumer<LogEntry> listener) {
        appending = listener;
    }

    public Operations operations() {
        return operations;
    }

    /** The last entry that would outlast a power failure. Never waits. */
    public long syncedIndex() {
        return synced.index();
    }

    /** Whether the last entry on the disk is of this term. Never waits. */
    public boolean hasSyncedIn(long term) {
        return term > 0 && synced.term() == term;
    }

    /** The size of all entries that this process has appended. */
    public long writtenBytes() {
        return writtenBytes.sum();
    }

    @Override
    public synchronized long getFirstLogIndex() {
        SegmentLog log = segments;
        return log == null ? database().getFirstLogIndex() : log.firstIndex();
    }

    /** The library expects 0 for a log without entries, wherever it continues. */
    @Override
    public synchronized long getLastLogIndex() {
        SegmentLog log = segments;
        if (log == null) {
            return database().getLastLogIndex();
        }
        return log.endIndex() > log.firstIndex() ? log.endIndex() - 1 : 0;
    }

    /** The library stops the member if an entry that it expects is null. */
    @Override
    public @Nullable LogEntry getEntry(long index) {
        LogEntry entry = recent.get(index);
        try {
            return entry != null ? entry : read(index);
        } catch (IOException | CorruptLogException e) {
            LOG.errorf("cannot read the log in %s: %s", directory, e);
            return null;
        }
    }

    /**
     * A leader may still ask for what it has just discarded. That gets the term 0, and is not sent.
     */
    private synchronized @Nullable LogEntry read(long index) throws IOException {
        SegmentLog log = segments;
        LogEntry entry = log == null ? database().getEntry(index) : log.get(index);
        boolean discarded = entry == null && index < getFirstLogIndex();
        return discarded ? new LogEntry(EntryType.ENTRY_TYPE_UNKNOWN) : entry;
    }

    @Override
    @SuppressWarnings("deprecation") // the interface demands it
    public long getTerm(long index) {
        LogEntry entry = getEntry(index);
        return entry == null ? 0 : entry.getId().getTerm();
    }

    @Override
    public boolean appendEntry(LogEntry entry) {
        return appendEntries(List.of(entry)) == 1;
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        if (segments == null && !moveTried && segmentsAllowed.getAsBoolean()) {
            moveTried = true;
            operations.begin();
            moveToSegments();
        }
        entries.forEach(appending);
        long startNanos = System.nanoTime();
        long before = writtenBytes();
        boolean appended =
                change(
                        log -> writtenBytes.add(log.append(entries)),
                        () -> database().append(entries, writtenBytes));
        observer.logWritten(System.nanoTime() - startNanos, writtenBytes() - before);
        if (!appended) {
            return 0;
        }
        recent.written(entries);
        if (!entries.isEmpty()) {
            LogId last = entries.get(entries.size() - 1).getId();
            synced = new EntryId(last.getTerm(), last.getIndex());
        }
        return entries.size();
    }

    private void moveToSegments() {
        try {
            SegmentLog moved = LogMove.copy(database(), directory);
            synchronized (this) {
                segments = moved;
                closeDatabase();
            }
            LogMove.removeDatabase(directory);
        } catch (IOException e) {
            if (SegmentList.isIn(directory)) {
                // The next start takes the segments, so the database must not get further entries.
                fail(e);
            } else {
                LogLine.warn("the log keeps its old format until the next start: " + e).to(LOG);
            }
        }
    }

    /**
     * Lets the next {@link #truncatePrefix} beyond an index give all space back that it can, and
     * completes after it. A shorter one, which a snapshot has caused, may still be on its way.
     */
    public CompletionStage<Void> shrinkAtTruncationOf(long index) {
        var shrunk = new CompletableFuture<Void>();
        shrinkRequests.add(new ShrinkRequest(index, shrunk));
        return shrunk;
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        recent.keep(firstIndexKept, Long.MAX_VALUE);
        List<ShrinkRequest> due =
                shrinkRequests.stream()
                        .filter(request -> request.index() < firstIndexKept)
                        .toList();
        shrinkRequests.removeAll(due);
        Change ofSegments =
                due.isEmpty()
                        ? log -> log.discardBefore(firstIndexKept)
                        : log -> log.shrinkTo(firstIndexKept);
        boolean truncated = change(ofSegments, () -> database().truncatePrefix(firstIndexKept));
        due.forEach(request -> request.done().complete(null));
        return truncated;
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        recent.keep(0, lastIndexKept);
        synced = new EntryId(0, lastIndexKept);
        return change(
                log -> log.discardFrom(lastIndexKept + 1),
                () -> database().truncateSuffix(lastIndexKept));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        recent.keep(nextLogIndex, nextLogIndex - 1);
        synced = new EntryId(0, nextLogIndex - 1);
        return change(log -> log.reset(nextLogIndex), () -> database().reset(nextLogIndex));
    }

    /** After a failure, nobody knows what the disk has. The library stops the member. */
    private boolean change(Change ofSegments, BooleanSupplier ofDatabase) {
        SegmentLog log = segments;
        operations.begin();
        try {
            if (failed || log == null) {
                return !failed && ofDatabase.getAsBoolean();
            }
            ofSegments.apply(log);
            return true;
        } catch (IOException e) {
            return fail(e);
        } finally {
            operations.end();
        }
    }

    private boolean fail(IOException cause) {
        failed = true;
        LOG.errorf("cannot write the log in %s: %s", directory, cause);
        return false;
    }

    private void closeDatabase() {
        if (databaseOpen) {
            databaseOpen = false;
            database().shutdown();
        }
    }

    @Override
    public synchronized void shutdown() {
        closeDatabase();
        failed = true;
        SegmentLog log = segments;
        try {
            if (log != null) {
                log.close();
            }
        } catch (IOException e) {
            LOG.warnf("cannot close the log in %s: %s", directory, e);
        }
    }
}
