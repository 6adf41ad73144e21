package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.entity.LogId;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import io.metastore.raft.jraft.network.Backlog;
import io.metastore.raft.jraft.network.SendWindow;
import io.metastore.raft.jraft.storage.RaftLog;

/**
 * Bounds the memory of the entries that wait for a majority. The library keeps each until it is
 * applied, also when its client has given up and has sent the same write again. Any thread.
 */
final class UncommittedEntries {
    private final long bytesMax;
    private final GuardedNode node;
    private final RaftLog log;
    private final Backlog backlog;
    private long proposedBytes;

    UncommittedEntries(long bytesMax, GuardedNode node, RaftLog log, Backlog backlog) {
        this.bytesMax = bytesMax;
        this.node = node;
        this.log = log;
        this.backlog = backlog;
    }

    /** Counts an entry of this leader, unless the limit is reached. So one of any size fits. */
    synchronized boolean tryAdd(int entryBytes) {
        if (proposedBytes >= bytesMax) {
            return false;
        }
        proposedBytes += SendWindow.heapBytes(entryBytes);
        return true;
    }

    synchronized void remove(int entryBytes) {
        proposedBytes -= SendWindow.heapBytes(entryBytes);
    }

    synchronized long proposedBytes() {
        return proposedBytes;
    }

    /**
     * Keeps a follower within the limit, also if its leader has a larger heap. It must not refuse
     * entries, because only a later one may commit the earlier ones. So it forgets those that it
     * has synced, and reads them again when they are committed.
     */
    void received(AppendEntriesRequest request) {
        if (backlog.exceedsAfter(request.getCommittedIndex(), bytesMax)) {
            node.exclusively(() -> forgetSynced(request.getTerm()));
        }
    }

    /**
     * Until the disk has an entry of the leader's term, those in memory may replace what it has.
     */
    private void forgetSynced(long term) {
        if (node.fields.term() == term && log.hasSyncedIn(term)) {
            node.fields.forgetEntriesUpTo(new LogId(log.syncedIndex(), term));
        }
    }
}
