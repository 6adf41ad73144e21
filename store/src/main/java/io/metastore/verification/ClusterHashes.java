package io.metastore.verification;

import io.metastore.mvcc.hash.HashAnswer;
import io.metastore.mvcc.hash.StoreHash;
import java.util.List;
import java.util.concurrent.CompletionStage;

/** Provides the hashes of this member and of its peers. Any thread. */
public interface ClusterHashes {
    /** The id of this member. */
    long memberId();

    /**
     * Computes the hash of this member.
     *
     * @param revision 0 for the current one
     */
    CompletionStage<HashAnswer> computed(long revision);

    /** The hashes of this member's recent compactions, newest first. */
    List<StoreHash> ofCompactionsNewestFirst();

    /** Asks all peers to compute their hash at a revision. Has a time limit and never fails. */
    CompletionStage<List<PeerHash>> computedByPeers(long revision);

    /** Asks all peers for the hash of a compaction. Has a time limit and never fails. */
    CompletionStage<List<PeerHash>> ofCompactionByPeers(long revision);

    /**
     * Completes when this member has applied everything that any member had applied before the
     * call.
     */
    CompletionStage<Void> readBarrier();
}
