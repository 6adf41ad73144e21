package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.conf.ConfigurationEntry;
import com.alipay.sofa.jraft.conf.ConfigurationManager;
import com.alipay.sofa.jraft.entity.LogEntry;
import com.alipay.sofa.jraft.option.LogStorageOptions;
import com.alipay.sofa.jraft.option.RaftOptions;
import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;

/**
 * The library's log storage in RocksDB, which syncs each write. A kill while entries are discarded
 * leaves a sound log.
 */
final class DatabaseLog extends RocksDBLogStorage {
    /** Size of the entries in the current write. The library appends on one thread only. */
    private long writtenBytes;

    DatabaseLog(String path, RaftOptions options) {
        super(path, options);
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

    /** Returns whether all were appended, and adds their size to a sum. */
    boolean append(List<LogEntry> entries, LongAdder bytes) {
        writtenBytes = 0;
        int appended = appendEntries(entries);
        bytes.add(writtenBytes);
        return appended == entries.size();
    }

    @Override
    protected byte[] onDataAppend(long index, byte[] entry, WriteContext context)
            throws IOException, InterruptedException {
        writtenBytes += entry.length;
        return super.onDataAppend(index, entry, context);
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
