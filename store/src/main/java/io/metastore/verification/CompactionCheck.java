package io.metastore.verification;

import io.metastore.mvcc.hash.StoreHash;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.Consumer;

/**
 * Compares the hashes of compactions. All members compact at the same revisions and compute a hash
 * each time, so this only costs a few small messages. It starts with the newest compaction and goes
 * back until all members know the hash or one of them has a different hash. The next run repeats
 * this for members that are down or still compacting. One run at a time.
 */
public final class CompactionCheck {
    private final ClusterHashes hashes;
    private final Consumer<Inconsistency> findings;

    /** The greatest revision at which all members agreed. */
    private volatile long agreedRevision;

    /**
     * @param findings receives inconsistencies
     */
    public CompactionCheck(ClusterHashes hashes, Consumer<Inconsistency> findings) {
        this.hashes = hashes;
        this.findings = findings;
    }

    /** Runs the check. Completes when all available hashes have been compared. */
    public CompletionStage<Void> run() {
        return runFrom(hashes.ofCompactionsNewestFirst(), 0);
    }

    /** The greatest revision at which a run found all members equal; 0 if none did. */
    public long agreedRevision() {
        return agreedRevision;
    }

    private CompletionStage<Void> runFrom(List<StoreHash> newestFirst, int position) {
        if (position == newestFirst.size()
                || newestFirst.get(position).revision() <= agreedRevision) {
            return CompletableFuture.completedFuture(null);
        }
        StoreHash own = newestFirst.get(position);
        return hashes.ofCompactionByPeers(own.revision())
                .thenCompose(
                        peers ->
                                isSettled(own, peers)
                                        ? CompletableFuture.completedFuture(null)
                                        : runFrom(newestFirst, position + 1));
    }

    private boolean isSettled(StoreHash own, List<PeerHash> peers) {
        List<Long> guilty = Verdict.guilty(hashes.memberId(), own, peers);
        if (!guilty.isEmpty()) {
            findings.accept(
                    new Inconsistency("compaction left different hashes", guilty, own, peers));
            return true;
        }
        boolean complete = Verdict.areComparable(own, peers);
        if (complete) {
            agreedRevision = Math.max(agreedRevision, own.revision());
        }
        return complete;
    }
}
