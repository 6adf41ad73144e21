package io.metastore.node.health;

/**
 * The time that one cause has cost lately. Each delay adds to it, and a quarter of the time without
 * one is taken off. So it grows while more than a fifth of all time is lost. Used by one thread.
 * {@link Patience} lengthens the limits.
 */
final class LostTime {
    /** From here on, the member is slow until it has recovered. */
    static final long SLOW_MILLIS = 1500;

    /**
     * From here on, the member is no better choice than a slow one. The distance keeps members that
     * are about equally busy from handing over to each other.
     */
    static final long NOTICEABLE_MILLIS = 500;

    /** A single delay counts this much at most, so that it cannot make a member slow. */
    static final long DELAY_MILLIS_MAX = 1000;

    /** So long without a delay is a recovery, however much was lost before. */
    static final long RECOVERY_MILLIS = 3000;

    private static final int FORGIVEN_FRACTION = 4;

    private final Patience patience;
    private long lostMillis;
    private long quietMillis;
    private long longestMillis;
    private boolean slow;

    LostTime(Patience patience) {
        this.patience = patience;
    }

    /**
     * @param delayMillis the time that was lost since the last tick
     * @param totalMillis how long the delay that it belongs to has lasted
     */
    void tick(long delayMillis, long totalMillis) {
        if (delayMillis > 0) {
            quietMillis = 0;
            longestMillis = Math.max(longestMillis, totalMillis);
            lostMillis += Math.min(delayMillis, patience.millis(DELAY_MILLIS_MAX));
            lostMillis = Math.min(lostMillis, patience.millis(SLOW_MILLIS));
            slow |= lostMillis == patience.millis(SLOW_MILLIS);
            return;
        }
        quietMillis += MemberHealth.TICK_MILLIS;
        lostMillis -= MemberHealth.TICK_MILLIS / FORGIVEN_FRACTION;
        if (lostMillis <= 0 || quietMillis >= patience.millis(RECOVERY_MILLIS)) {
            lostMillis = 0;
            longestMillis = 0;
            slow = false;
        }
    }

    /** A tick is lost if something has been pending for the given time. */
    void tick(Wait wait, long toleratedMillis) {
        tick(
                wait.millis() >= patience.millis(toleratedMillis) ? MemberHealth.TICK_MILLIS : 0,
                wait.millis());
    }

    boolean isSlow() {
        return slow;
    }

    boolean isNoticeable() {
        return slow || lostMillis >= patience.millis(NOTICEABLE_MILLIS);
    }

    /** The longest delay since the last recovery. */
    long longestMillis() {
        return longestMillis;
    }
}
