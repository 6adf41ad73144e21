package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.conf.Configuration;
import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.storage.LogStorage;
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
import java.util.function.Consumer;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * A member's {@link SegmentLog} as the library sees it. One thread of the library changes the log,
 * any thread reads.
 */
public final class RaftLog implements LogStorage {
    private static final Logger LOG = Logger.getLogger(RaftLog.class);

    @FunctionalInterface
    private interface Change {
        void apply(SegmentLog log) throws IOException;
    }

    private final Path directory;
    private final ConsensusObserver observer;
    private final RecentEntries recent = new RecentEntries();
    private final Operations operations = new Operations();
    private final LongAdder writtenBytes = new LongAdder();

    private record ShrinkRequest(long index, CompletableFuture<Void> done) {}

    private final Queue<ShrinkRequest> shrinkRequests = new ConcurrentLinkedQueue<>();
    private final LogInspection.Segments scanned;

    private volatile @Nullable SegmentLog segments;
    private volatile Consumer<LogEntry> appending = entry -> {};

    /** The last entry on the disk. Its term is 0 after the end of the log was discarded. */
    private volatile EntryId synced = EntryId.NONE;

    private boolean failed;

    RaftLog(Path directory, LogInspection.Segments scanned, ConsensusObserver observer) {
        this.directory = directory;
        this.scanned = scanned;
        this.observer = observer;
    }

    @Override
    public synchronized boolean init(LogStorageOptions options) {
        try {
            segments =
                    SegmentLog.open(
                            directory,
                            scanned.list(),
                            SegmentLog.SEGMENT_BYTES,
                            SegmentLog.Sync.DATA);
        } catch (IOException e) {
            return fail(e);
        }
        scanned.configurations()
                .forEach(entry -> options.getConfigurationManager().add(configuration(entry)));
        long last = getLastLogIndex();
        synced = new EntryId(last == 0 ? 0 : getTerm(last), last);
        return true;
    }

    private SegmentLog segments() {
        return Objects.requireNonNull(segments);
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
        return segments().firstIndex();
    }

    /** The library expects 0 for a log without entries, wherever it continues. */
    @Override
    public synchronized long getLastLogIndex() {
        SegmentLog log = segments();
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
        LogEntry entry = segments().get(index);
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
        entries.forEach(appending);
        long startNanos = System.nanoTime();
        long before = writtenBytes();
        boolean appended = change(log -> writtenBytes.add(log.append(entries)));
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
        Change discard =
                due.isEmpty()
                        ? log -> log.discardBefore(firstIndexKept)
                        : log -> log.shrinkTo(firstIndexKept);
        boolean truncated = change(discard);
        due.forEach(request -> request.done().complete(null));
        return truncated;
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        recent.keep(0, lastIndexKept);
        synced = new EntryId(0, lastIndexKept);
        return change(log -> log.discardFrom(lastIndexKept + 1));
    }

    @Override
    public boolean reset(long nextLogIndex) {
        recent.keep(nextLogIndex, nextLogIndex - 1);
        synced = new EntryId(0, nextLogIndex - 1);
        return change(log -> log.reset(nextLogIndex));
    }

    /** After a failure, nobody knows what the disk has. The library stops the member. */
    private boolean change(Change change) {
        if (failed) {
            return false;
        }
        operations.begin();
        try {
            change.apply(segments());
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

    @Override
    public synchronized void shutdown() {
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
