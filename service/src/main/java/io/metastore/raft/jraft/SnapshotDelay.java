package io.metastore.raft.jraft;

import io.metastore.log.LogLine;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.jraft.network.SnapshotFileService;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import org.jboss.logging.Logger;

/**
 * Delays snapshots from when a member begins to fetch the last one until it has caught up. Another
 * snapshot would truncate entries that the member needs next. It would have to fetch a snapshot
 * again, and under steady writes it might never catch up. The delay is bounded, because the log
 * grows meanwhile. Any thread.
 */
final class SnapshotDelay implements SnapshotFileService.Listener {
    /** How long a member may neither fetch the snapshot nor confirm entries, as for a restart. */
    static final long ABSENCE_NANOS_MAX = TimeUnit.MINUTES.toNanos(5);

    /**
     * The log may grow by this much, or by the size of the snapshot if that is more. Beyond that,
     * clients write faster than the member receives.
     */
    static final long KEPT_BYTES_MIN = 1L << 30;

    /** The log never grows by more than this fraction of the space that is still free. */
    static final int FREE_FRACTION = 4;

    private static final Logger LOG = Logger.getLogger(SnapshotDelay.class);

    private static final class Member {
        private int attempts;
        private long snapshotBytes;
        private long matchIndex;
        private long progressNanos;
    }

    private final LongSupplier nanoTime;
    private final LongSupplier writtenBytes;
    private final LongSupplier freeBytes;
    private final ConsensusObserver observer;
    private final Map<Long, Member> catchingUp = new ConcurrentHashMap<>();
    private boolean delaying;
    private long sinceBytes;

    /**
     * @param writtenBytes all that has been written to the log
     * @param freeBytes the free space on its disk
     */
    SnapshotDelay(
            LongSupplier nanoTime,
            LongSupplier writtenBytes,
            LongSupplier freeBytes,
            ConsensusObserver observer) {
        this.nanoTime = nanoTime;
        this.writtenBytes = writtenBytes;
        this.freeBytes = freeBytes;
        this.observer = observer;
    }

    @Override
    public synchronized void began(long memberId, long snapshotBytes) {
        Member member = catchingUp.computeIfAbsent(memberId, id -> new Member());
        member.attempts++;
        member.snapshotBytes = snapshotBytes;
    }

    @Override
    public synchronized void ended(long memberId) {
        Member member = catchingUp.get(memberId);
        if (member != null && member.attempts > 0) {
            member.attempts--;
            member.progressNanos = nanoTime.getAsLong();
        }
    }

    /** A member has all entries up to an index. Called for each response, so it must be cheap. */
    void matched(long memberId, long index, long committedIndex) {
        Member member = catchingUp.isEmpty() ? null : catchingUp.get(memberId);
        if (member == null) {
            return;
        }
        synchronized (this) {
            if (index > 0 && index >= committedIndex) {
                catchingUp.remove(memberId);
            } else if (index > member.matchIndex) {
                member.matchIndex = index;
                member.progressNanos = nanoTime.getAsLong();
            }
        }
    }

    /**
     * Whether the snapshot that is due now has to wait.
     *
     * @param leads whether other members get their entries from this one
     */
    synchronized boolean isDelayed(boolean leads) {
        if (!delaying) {
            sinceBytes = writtenBytes.getAsLong();
        }
        long keptBytes = writtenBytes.getAsLong() - sinceBytes;
        if (!leads) {
            catchingUp.clear();
        }
        catchingUp.entrySet().removeIf(next -> givesUp(next.getKey(), next.getValue(), keptBytes));
        delaying = !catchingUp.isEmpty();
        observer.logKept(delaying ? keptBytes : 0);
        return delaying;
    }

    private boolean givesUp(long memberId, Member member, long keptBytes) {
        String reason;
        if (member.attempts == 0
                && nanoTime.getAsLong() - member.progressNanos >= ABSENCE_NANOS_MAX) {
            reason = "it makes no progress";
        } else if (keptBytes > Math.max(KEPT_BYTES_MIN, member.snapshotBytes)) {
            reason = "clients write faster than it receives";
        } else if (keptBytes > freeBytes.getAsLong() / FREE_FRACTION) {
            reason = "the disk has too little room";
        } else {
            return false;
        }
        LogLine.warn(
                        "stopped keeping the log for member %x after %d MiB: %s"
                                .formatted(memberId, keptBytes >> 20, reason))
                .fact("kept-bytes", keptBytes)
                .to(LOG);
        observer.logGivenUp();
        return true;
    }
}
