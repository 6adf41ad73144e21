package io.metastore.raft.jraft;

import com.alipay.sofa.jraft.rpc.RpcRequestClosure;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.google.protobuf.Message;
import io.metastore.raft.jraft.network.ExtraFields;
import io.metastore.raft.jraft.storage.RaftLog;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Lets a follower apply and confirm what the others have committed, without waiting for its own
 * disk. The library does both only after its sync. ADR 0098 has the argument. Any thread.
 */
final class EarlyCommits {
    /** A request whose entries are in the log. Its closure sends only the first response. */
    private record Accepted(long term, long lastIndex, RpcRequestClosure done) {}

    private final GuardedNode node;
    private final RaftLog log;
    private final UnsyncedEntries unsynced;
    private final List<Accepted> uncommitted = new ArrayList<>();

    EarlyCommits(GuardedNode node, RaftLog log, UnsyncedEntries unsynced) {
        this.node = node;
        this.log = log;
        this.unsynced = unsynced;
    }

    /**
     * Passes entries or a heartbeat to the library. Returns null if the closure gets the response.
     */
    @Nullable Message append(AppendEntriesRequest request, RpcRequestClosure done) {
        Message response = node.handleAppendEntriesRequest(request, done);
        if (response == null) {
            accept(request, done);
        } else if (!(response instanceof AppendEntriesResponse heartbeat
                && heartbeat.getSuccess())) {
            return response;
        }
        long committed = commit(request);
        confirm(request, committed);
        return response != null && committed > request.getPrevLogIndex()
                ? ExtraFields.withCommittedIndex(response, committed)
                : response;
    }

    private synchronized void accept(AppendEntriesRequest request, RpcRequestClosure done) {
        long last = request.getPrevLogIndex() + request.getEntriesCount();
        uncommitted.add(new Accepted(request.getTerm(), last, done));
    }

    /** Returns the index that is now committed here; 0 if that is left to the library. */
    private long commit(AppendEntriesRequest request) {
        long matched =
                unsynced.isFull()
                        ? 0
                        : node.unlessBlocked(() -> matchedIndex(request.getTerm()), 0L);
        long index = Math.min(matched, request.getCommittedIndex());
        return index > 0 && node.fields.ballotBox().setLastCommittedIndex(index) ? index : 0;
    }

    /** How far the log is known to be that of the leader of a term. Under the node's lock. */
    private long matchedIndex(long term) {
        return node.fields.term() == term && log.hasSyncedIn(term)
                ? node.fields.log().getLastLogIndex()
                : 0;
    }

    private void confirm(AppendEntriesRequest request, long committed) {
        for (Accepted accepted : takeDecided(request.getTerm(), committed)) {
            if (accepted.term() == request.getTerm() && isCommitted(accepted, committed)) {
                accepted.done()
                        .sendResponse(
                                AppendEntriesResponse.newBuilder()
                                        .setTerm(accepted.term())
                                        .setSuccess(true)
                                        .build());
            }
        }
    }

    /** Removes the requests that are committed here or synced, and those of earlier leaders. */
    private synchronized List<Accepted> takeDecided(long term, long committed) {
        List<Accepted> decided = new ArrayList<>();
        uncommitted.removeIf(
                accepted ->
                        (accepted.term() < term
                                        || isCommitted(accepted, committed)
                                        || accepted.lastIndex() <= log.syncedIndex())
                                && decided.add(accepted));
        return decided;
    }

    private static boolean isCommitted(Accepted accepted, long committedIndex) {
        return accepted.lastIndex() <= committedIndex;
    }
}
