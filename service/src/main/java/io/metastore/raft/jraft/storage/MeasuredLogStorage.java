package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import io.metastore.raft.ConsensusObserver;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The library's log storage, which syncs each write. Reports the duration and size of each write,
 * and keeps the last entries in memory. A kill while entries are discarded leaves a sound log.
 */
final class MeasuredLogStorage extends RocksDBLogStorage {
    private final ConsensusObserver observer;
    private final RecentEntries recent = new RecentEntries();

    /** Size of the entries in the current write. The library appends on one thread only. */
    private long writtenBytes;

    MeasuredLogStorage(String path, RaftOptions options, ConsensusObserver observer) {
        super(path, options);
        this.observer = observer;
    }

    /**
     * The library stores each configuration twice and discards the copies in two writes. After a
     * kill in between, it would use one that is not in the log. Only those in the log count here.
     */
    @Override
    public boolean init(LogStorageOptions options) {
        List<ConfigurationEntry> stored = new ArrayList<>();
        var collecting = new LogStorageOptions();
        collecting.setGroupId(options.getGroupId());
        collecting.setLogEntryCodecFactory(options.getLogEntryCodecFactory());
        collecting.setConfigurationManager(
                new ConfigurationManager() {
                    @Override
                    public boolean add(ConfigurationEntry configuration) {
                        return stored.add(configuration);
                    }
                });
        if (!super.init(collecting)) {
            return false;
        }
        stored.stream().filter(this::isInLog).forEach(options.getConfigurationManager()::add);
        return true;
    }

    private boolean isInLog(ConfigurationEntry configuration) {
        LogEntry entry = getEntry(configuration.getId().getIndex());
        return entry != null && entry.getId().equals(configuration.getId());
    }

    @Override
    public int appendEntries(List<LogEntry> entries) {
        writtenBytes = 0;
        long start = System.nanoTime();
        int appended = super.appendEntries(entries);
        observer.logWritten(System.nanoTime() - start, writtenBytes);
        if (appended > 0) {
            recent.written(entries.subList(0, appended));
        }
        return appended;
    }

    @Override
    protected byte[] onDataAppend(long index, byte[] entry, WriteContext context)
            throws IOException, InterruptedException {
        writtenBytes += entry.length;
        return super.onDataAppend(index, entry, context);
    }

    @Override
    public @Nullable LogEntry getEntry(long index) {
        LogEntry entry = recent.get(index);
        return entry != null ? entry : super.getEntry(index);
    }

    @Override
    public boolean truncatePrefix(long firstIndexKept) {
        recent.keep(firstIndexKept, Long.MAX_VALUE);
        return super.truncatePrefix(firstIndexKept);
    }

    @Override
    public boolean truncateSuffix(long lastIndexKept) {
        recent.keep(0, lastIndexKept);
        return super.truncateSuffix(lastIndexKept);
    }

    /**
     * Discards all entries, because a snapshot contradicts them. The library would delete the
     * database and create another, and a kill in between could not be told from a lost log. The
     * entry that the snapshot contradicts goes last, so after a kill the next start resets again.
     */
    @Override
    public boolean reset(long nextLogIndex) {
        boolean endsBefore = getLastLogIndex() < nextLogIndex || truncateSuffix(nextLogIndex - 1);
        return endsBefore && truncatePrefix(nextLogIndex);
    }
}
