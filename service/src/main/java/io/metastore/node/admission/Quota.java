package io.metastore.node.admission;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmType;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Limits the size of this member's state. The first write that would exceed it raises the alarm
 * NOSPACE, which blocks writes at all members until an operator clears it. Any thread.
 */
final class Quota {
    private volatile long bytesMax;
    private final LongSupplier sizeBytes;
    private final Alarms alarms;
    private @Nullable Ledger ledger;

    /**
     * @param bytesMax the quota; negative for none
     */
    Quota(long bytesMax, LongSupplier sizeBytes, Alarms alarms) {
        this.bytesMax = bytesMax;
        this.sizeBytes = sizeBytes;
        this.alarms = alarms;
    }

    /** Lets the cluster count its tenants as their own quotas do. Before the first write. */
    void include(Ledger tenants) {
        ledger = tenants;
    }

    /** What writes may still add, as of now; at least 0. */
    long roomBytes() {
        long max = bytesMax;
        long size =
                Math.min(sizeBytes.getAsLong(), ledger == null ? Long.MAX_VALUE : ledger.bytes());
        return max < 0 ? Long.MAX_VALUE / 2 : Math.max(0, max - size);
    }

    /**
     * The same as {@link #fits} for the cluster, and a write that has fitted its tenant's quota.
     * That ends before this one if the quotas fit.
     */
    boolean fitsInTenant(long costBytes) {
        return fits(costBytes) || (ledger != null && ledger.isAtMost(bytesMax));
    }

    /** The configured quota; negative if there is none. */
    long bytesMax() {
        return bytesMax;
    }

    void setBytesMax(long bytes) {
        bytesMax = bytes;
    }

    /**
     * Raises the alarm if the state exceeds the quota. Writes of other members can cause that,
     * because each member checks only its own quota before it proposes.
     */
    @SuppressWarnings("FutureReturnValueIgnored") // the next check tries again
    void check() {
        long max = bytesMax;
        if (max >= 0 && sizeBytes.getAsLong() > max && (ledger == null || !ledger.isAtMost(max))) {
            alarms.raiseHere(AlarmType.NOSPACE);
        }
    }

    /**
     * Whether a write fits.
     *
     * @param costBytes what it may add; a write that adds nothing always fits
     */
    boolean fits(long costBytes) {
        long max = bytesMax;
        return costBytes == 0
                || max < 0
                || sizeBytes.getAsLong() + costBytes < max
                || (ledger != null && ledger.isAtMost(max - costBytes - 1));
    }

    /**
     * Rejects a write only after raising NOSPACE, so a client that sees the error also sees the
     * alarm.
     *
     * @param executor where the stage fails with NO_SPACE
     */
    <T> CompletionStage<T> reject(Executor executor) {
        return alarms.raiseHere(AlarmType.NOSPACE)
                .handleAsync(
                        (raised, failure) -> {
                            throw EtcdError.NO_SPACE.exception();
                        },
                        executor);
    }
}
