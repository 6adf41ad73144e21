package io.metastore.raft.jraft.storage;

import com.alipay.sofa.jraft.entity.LogEntry;
import java.nio.ByteBuffer;
import java.util.List;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * The last entries that this process has written to its log. For each heartbeat and each read
 * index, the library asks for the term of one of them. Without this cache, it would read that entry
 * from disk and compute the checksum of all its bytes. Any thread.
 */
final class RecentEntries {
    /**
     * A power of two. The library rarely asks for an entry that is more than a few behind the last.
     */
    static final int ENTRIES_MAX = 16;

    /** Larger entries are not kept. */
    static final int ENTRY_BYTES_MAX = 256 * 1024;

    /** The slot of an entry is its index modulo the number of slots. */
    private final AtomicReferenceArray<@Nullable LogEntry> ring =
            new AtomicReferenceArray<>(ENTRIES_MAX);

    void written(List<LogEntry> entries) {
        int first = Math.max(0, entries.size() - ENTRIES_MAX);
        for (LogEntry entry : entries.subList(first, entries.size())) {
            ByteBuffer data = entry.getData();
            boolean kept = data == null || data.remaining() <= ENTRY_BYTES_MAX;
            ring.set(slot(entry.getId().getIndex()), kept ? copy(entry) : null);
        }
    }

    @Nullable LogEntry get(long index) {
        LogEntry entry = ring.get(slot(index));
        return entry != null && entry.getId().getIndex() == index ? entry : null;
    }

    /** Drops the entries outside the given range of indexes. */
    void keep(long first, long last) {
        for (int i = 0; i < ENTRIES_MAX; i++) {
            LogEntry entry = ring.get(i);
            if (entry != null
                    && (entry.getId().getIndex() < first || entry.getId().getIndex() > last)) {
                ring.set(i, null);
            }
        }
    }

    /** Copies the entry, because the library continues to use its own instance. */
    private static LogEntry copy(LogEntry entry) {
        var copy = new LogEntry(entry.getType());
        copy.setId(entry.getId());
        copy.setPeers(entry.getPeers());
        copy.setOldPeers(entry.getOldPeers());
        copy.setLearners(entry.getLearners());
        copy.setOldLearners(entry.getOldLearners());
        copy.setData(entry.sliceData());
        return copy;
    }

    private static int slot(long index) {
        return (int) (index & (ENTRIES_MAX - 1));
    }
}
