package io.metastore.verification;

import io.metastore.mvcc.hash.HashAnswer;
import io.metastore.mvcc.hash.StoreHash;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;

/**
 * Compares all members but one, before that one is replaced. The new member copies the leader, so a
 * wrong leader would otherwise gain a majority. Unlike the other checks, this one needs a hash of
 * every member that remains.
 */
public final class RemainingCheck {
    private final ClusterHashes hashes;

    public RemainingCheck(ClusterHashes hashes) {
        this.hashes = hashes;
    }

    /** What a comparison has found. */
    public enum Result {
        EQUAL,
        DIFFERENT,
        /** A member has no comparable hash. */
        UNKNOWN
    }

    private static final int ATTEMPTS = 5;

    /**
     * Runs the check, which never fails. It compares the hashes of the last compaction, which alone
     * cover leases and users, and those of the whole history. One kind is enough if a member lacks
     * the other.
     *
     * @param urgent whether the compaction is enough anyway, because its hashes cost no time
     */
    public CompletionStage<Result> without(long memberId, boolean urgent) {
        return ofCompaction(memberId)
                .thenCompose(
                        first ->
                                first == Result.DIFFERENT || (urgent && first == Result.EQUAL)
                                        ? CompletableFuture.completedStage(first)
                                        : ofAllDataOr(first, memberId));
    }

    private CompletionStage<Result> ofAllDataOr(Result first, long memberId) {
        return ofAllData(memberId).thenApply(all -> all == Result.UNKNOWN ? first : all);
    }

    /**
     * The same for several tenants, one after the other until one is not equal.
     *
     * @param executor begins each of them
     */
    public static CompletionStage<Result> ofAll(
            List<ClusterHashes> tenants, long memberId, boolean urgent, Executor executor) {
        CompletionStage<Result> all = new RemainingCheck(tenants.get(0)).without(memberId, urgent);
        for (ClusterHashes tenant : tenants.subList(1, tenants.size())) {
            all =
                    all.thenComposeAsync(
                            before ->
                                    before == Result.EQUAL
                                            ? new RemainingCheck(tenant)
                                                    .patiently(memberId, urgent, ATTEMPTS)
                                            : CompletableFuture.completedStage(before),
                            executor);
        }
        return all;
    }

    /** Among many busy tenants, a member is always behind in one for a moment. */
    private CompletionStage<Result> patiently(long memberId, boolean urgent, int attempts) {
        return without(memberId, urgent)
                .thenCompose(
                        result ->
                                result == Result.UNKNOWN && attempts > 1
                                        ? patiently(memberId, urgent, attempts - 1)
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
