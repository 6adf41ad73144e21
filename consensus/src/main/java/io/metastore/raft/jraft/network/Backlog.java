package io.metastore.raft.jraft.network;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import java.util.function.LongSupplier;

/**
 * The entries that a follower has received and not applied, which the library keeps in memory. If
 * they are too many, the follower confirms new ones only as it applies the old, and the leader's
 * {@link SendWindow} holds back the rest. Any thread.
 */
public final class Backlog {
    /** A member that lacks more committed entries than this is catching up. */
    private static final int BEHIND_ENTRIES = 64;

    private final long bytesMax;
    private final LongSupplier appliedIndex;

    /** The size of each request of the present leader, by the index of its last entry. */
    private final NavigableMap<Long, Integer> requests = new TreeMap<>();

    private long bytes;
    private long term;

    public Backlog(long bytesMax, LongSupplier appliedIndex) {
        this.bytesMax = bytesMax;
        this.appliedIndex = appliedIndex;
    }

    /**
     * Counts a request, and returns the index that must be applied before it is confirmed, or 0.
     * That entry is committed, so it never waits for this confirmation.
     */
    synchronized long add(AppendEntriesRequest request) {
        int count = request.getEntriesCount();
        // Entries of other types never reach the state machine.
        if (count == 0 || request.getEntries(count - 1).getType() != EntryType.ENTRY_TYPE_DATA) {
            return 0;
        }
        long last = request.getPrevLogIndex() + count;
        forget(request.getTerm() == term ? requests.tailMap(last, true) : requests);
        term = request.getTerm();
        requests.put(last, request.getData().size());
        bytes += request.getData().size();
        forget(requests.headMap(appliedIndex.getAsLong(), true));

        boolean isBehind = bytes > bytesMax || request.getCommittedIndex() - last > BEHIND_ENTRIES;
        Long committed = requests.floorKey(request.getCommittedIndex());
        return isBehind && committed != null ? committed : 0;
    }

    /** Whether the entries after an index take more than so many bytes. */
    public synchronized boolean exceedsAfter(long index, long limitBytes) {
        return bytes > limitBytes
                && requests.tailMap(index, false).values().stream().mapToLong(size -> size).sum()
                        > limitBytes;
    }

    private void forget(Map<Long, Integer> some) {
        some.values().forEach(size -> bytes -= size);
        some.clear();
    }
}
