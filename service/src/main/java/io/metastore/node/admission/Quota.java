package io.metastore.node.admission;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmType;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.LongSupplier;

/**
 * Limits the size of this member's state. The first write that would exceed it raises the alarm
 * NOSPACE, which blocks writes at all members until an operator clears it. Any thread.
 */
final class Quota {
    private volatile long bytesMax;
    private final LongSupplier sizeBytes;
    private final Alarms alarms;

    /**
     * @param bytesMax the quota; negative for none
     */
    Quota(long bytesMax, LongSupplier sizeBytes, Alarms alarms) {
        this.bytesMax = bytesMax;
        this.sizeBytes = sizeBytes;
        this.alarms = alarms;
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
        if (max >= 0 && sizeBytes.getAsLong() > max) {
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
        return costBytes == 0 || max < 0 || sizeBytes.getAsLong() + costBytes < max;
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
