package io.metastore.feed;

/**
 * The revision with which a recovery goes on (ADR 0103).
 *
 * <p>A backup ends at revision 100, and a client has seen 120. If the restored cluster went on with
 * 101, that client would resume its watch at 121 and miss twenty changes. So a recovery goes on far
 * ahead. A fixed distance is not enough, because a second restore of the same backup would repeat
 * the revisions of the first. Only the clock tells the two apart.
 */
public final class RevisionJump {
    /** The least distance of a jump. No cluster makes this many revisions unseen. */
    public static final long SIZE = 1_000_000_000;

    /** The highest revision that a client may bring in. It leaves room for all later jumps. */
    public static final long REVISION_MAX = Long.MAX_VALUE / 2;

    /** Whatever a clock says, revisions stay well below 2^53, up to which JSON has them exactly. */
    private static final long MILLIS_MAX = 8_000_000_000_000L;

    private RevisionJump() {}

    /**
     * The time in microseconds since 1970, which no cluster outruns.
     *
     * <p>Within an hour of an earlier recovery, that would be too close to what is known. The
     * result is then at least {@link #SIZE} above it, and grows at a tenth of the clock's pace, so
     * that the clock catches up.
     *
     * @param known the highest revision that the source of the recovery knows of
     */
    public static long above(long known, long wallMillis) {
        long micros = Math.min(wallMillis, MILLIS_MAX) * 1000;
        long slowly = Math.floorMod(micros - known + 10 * SIZE, 100 * SIZE) / 10;
        return Math.max(micros, known + SIZE + slowly);
    }

    /** Where a log entry jumps to if it carries no revision. This must never change. */
    public static long withoutClock(long revision) {
        return (revision / SIZE + 2) * SIZE;
    }

    /**
     * Whether a jump has led from one revision to the other. It may have begun a little below the
     * first one, if its source lacked the last writes.
     */
    public static boolean isBetween(long before, long after) {
        return after - before >= SIZE / 2;
    }
}
