package io.metastore.node.maintenance;

import io.metastore.mvcc.hash.HashAnswer;
import io.metastore.mvcc.hash.StoreHash;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.runtime.Stages;
import io.metastore.peer.HistoryHashRequest;
import io.metastore.raft.Consensus;
import io.metastore.verification.ClusterHashes;
import io.metastore.verification.PeerHash;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Collects the hashes of this member and, over the peer port, those of the others. Any thread. */
public final class PeerHashes implements ClusterHashes {
    /** How long a member may compute a hash. One that takes longer is not compared. */
    static final long COMPUTING_MILLIS_MAX = 60_000;

    private final ClusterView cluster;
    private final HashService hashes;
    private final Consensus consensus;
    private final PeerRequestSender requests;
    private final long timeoutMillis;

    /**
     * @param timeoutMillis how long a member may take to look up a hash
     */
    public PeerHashes(
            ClusterView cluster,
            HashService hashes,
            Consensus consensus,
            PeerRequestSender requests,
            long timeoutMillis) {
        this.cluster = cluster;
        this.hashes = hashes;
        this.consensus = consensus;
        this.requests = requests;
        this.timeoutMillis = timeoutMillis;
    }

    @Override
    public long memberId() {
        return cluster.self();
    }

    @Override
    public CompletionStage<HashAnswer> computed(long revision) {
        return hashes.computed(revision);
    }

    @Override
    public List<StoreHash> ofCompactionsNewestFirst() {
        return hashes.ofCompactionsNewestFirst();
    }

    @Override
    public CompletionStage<List<PeerHash>> computedByPeers(long revision) {
        return askAll(
                HistoryHashRequest.newBuilder().setRevision(revision).build(),
                COMPUTING_MILLIS_MAX);
    }

    @Override
    public CompletionStage<List<PeerHash>> ofCompactionByPeers(long revision) {
        return askAll(
                HistoryHashRequest.newBuilder()
                        .setRevision(revision)
                        .setRecordedByCompaction(true)
                        .build(),
                timeoutMillis);
    }

    @Override
    public CompletionStage<Void> readBarrier() {
        return consensus.readBarrier().thenApply(index -> null);
    }

    private CompletionStage<List<PeerHash>> askAll(HistoryHashRequest request, long millis) {
        return Stages.ofEach(cluster.others(), other -> ask(other.getID(), request, millis));
    }

    /** A member that is down or fails proves nothing, so it counts as one without a hash. */
    private CompletionStage<PeerHash> ask(long id, HistoryHashRequest request, long millis) {
        return requests.historyHash(id, request, millis)
                .thenApply(response -> new PeerHash(id, HashMessages.decode(response)))
                .exceptionally(failure -> new PeerHash(id, null));
    }
}
