package io.metastore.verification;

import io.metastore.mvcc.hash.HashAnswer;
import io.metastore.mvcc.hash.StoreHash;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Supplier;

/**
 * Compares all members but one, before that one is replaced. The new member copies the leader, so a
 * wrong leader would otherwise gain a majority. Unlike the other checks, this one needs a hash of
 * every member that remains.
 */
public final class RemainingCheck {
    /** What a comparison has found. */
    public enum Result {
        EQUAL,
        DIFFERENT,
        /** A member has no comparable hash. */
        UNKNOWN
    }

    private final ClusterHashes hashes;

    public RemainingCheck(ClusterHashes hashes) {
        this.hashes = hashes;
    }

    /**
     * Runs the check, which never fails. It compares the hashes of all data or those of the last
     * compaction, and takes the other kind if a member lacks the first.
     *
     * @param urgent whether to prefer the compaction, whose hashes cost no time
     */
    public CompletionStage<Result> without(long memberId, boolean urgent) {
        Supplier<CompletionStage<Result>> all = () -> ofAllData(memberId);
        Supplier<CompletionStage<Result>> compaction = () -> ofCompaction(memberId);
        return urgent ? either(compaction, all) : either(all, compaction);
    }

    private static CompletionStage<Result> either(
            Supplier<CompletionStage<Result>> first, Supplier<CompletionStage<Result>> second) {
        return first.get()
                .thenCompose(
                        result ->
                                result == Result.UNKNOWN
                                        ? second.get()
                                        : CompletableFuture.completedStage(result));
    }

    private CompletionStage<Result> ofAllData(long leftOut) {
        return hashes.computed(0)
                .thenApply(HashAnswer::hash)
                .thenCompose(
                        own ->
                                hashes.computedByPeers(own.revision())
                                        .thenApply(peers -> compare(own, peers, leftOut)))
                .exceptionally(failure -> Result.UNKNOWN);
    }

    private CompletionStage<Result> ofCompaction(long leftOut) {
        List<StoreHash> recorded = hashes.ofCompactionsNewestFirst();
        if (recorded.isEmpty()) {
            return CompletableFuture.completedStage(Result.UNKNOWN);
        }
        StoreHash own = recorded.get(0);
        return hashes.ofCompactionByPeers(own.revision())
                .thenApply(peers -> compare(own, peers, leftOut));
    }

    private Result compare(StoreHash own, List<PeerHash> peers, long leftOut) {
        List<PeerHash> remaining =
                peers.stream().filter(peer -> peer.memberId() != leftOut).toList();
        if (!Verdict.guilty(hashes.memberId(), own, remaining).isEmpty()) {
            return Result.DIFFERENT;
        }
        return Verdict.areComparable(own, remaining) ? Result.EQUAL : Result.UNKNOWN;
    }
}
