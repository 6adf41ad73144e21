package io.metastore.node.replication;

import java.util.OptionalLong;
import java.util.function.LongSupplier;

/**
 * The lease clock between log entries. A new leader's clock continues where the log left it, so
 * time without a leader does not count. Neither does the time in which entries wait and none is
 * committed, because no lease can be renewed then. Other members estimate the leader's clock from
 * the last entry they applied. Any thread.
 */
public final class LeaseClock {
    private record Reading(long clockMillis, long atNanos) {}

    private final LongSupplier nanoTime;
    private final long patienceNanos;
    private Reading reading;
    private boolean leading;
    private long ledTerm;
    private long lastStampMillis;
    private int waitingEntries;

    /** Also after a refusal, because the entry then waits at its proposer. */
    private boolean awaitsCommit;

    /** When the clock stops, unless one of the waiting entries is committed before. */
    private long stopsNanos;

    /**
     * @param patienceMillis how long the leader's clock runs on while nothing is committed
     */
    public LeaseClock(LongSupplier nanoTime, long clockMillis, long patienceMillis) {
        this.nanoTime = nanoTime;
        this.patienceNanos = patienceMillis * 1_000_000;
        this.reading = new Reading(clockMillis, nanoTime.getAsLong());
    }

    /** Follows the log. The leader's own clock is ahead of it and stays. */
    public synchronized void applied(long clockMillis) {
        if (!leading && clockMillis != reading.clockMillis()) {
            reading = new Reading(clockMillis, nanoTime.getAsLong());
        }
    }

    /**
     * After a transfer that has failed, the term goes on, and its entries may still be committed.
     */
    public synchronized void leadershipStarted(long term, long clockMillis) {
        lastStampMillis = term == ledTerm ? Math.max(clockMillis, lastStampMillis) : clockMillis;
        reading = new Reading(lastStampMillis, nanoTime.getAsLong());
        stopsNanos = reading.atNanos() + patienceNanos;
        ledTerm = term;
        awaitsCommit = waitingEntries > 0;
        leading = true;
    }

    public synchronized void leadershipStopped(long clockMillis) {
        leading = false;
        reading = new Reading(clockMillis, nanoTime.getAsLong());
    }

    /** The time for an entry, which then waits until it has {@link #settled}. */
    synchronized long stamp() {
        waitingEntries++;
        if (!awaitsCommit) {
            awaitsCommit = true;
            stopsNanos = nanoTime.getAsLong() + patienceNanos;
        }
        long millis = nowMillis();
        lastStampMillis = Math.max(lastStampMillis, millis);
        return millis;
    }

    /** An entry has been committed, refused or lost. */
    synchronized void settled(boolean committed) {
        waitingEntries--;
        if (committed) {
            long nowNanos = nanoTime.getAsLong();
            reading = new Reading(reading.clockMillis(), reading.atNanos() + stoodNanos(nowNanos));
            stopsNanos = nowNanos + patienceNanos;
            awaitsCommit = waitingEntries > 0;
        }
    }

    /** The present time: exact at the leader, an estimate elsewhere. */
    public synchronized long nowMillis() {
        long nowNanos = nanoTime.getAsLong();
        return reading.clockMillis()
                + (nowNanos - stoodNanos(nowNanos) - reading.atNanos()) / 1_000_000;
    }

    /** The time, rounded up, if this member leads and its clock stands. No stamp is ahead of it. */
    public synchronized OptionalLong standingMillis() {
        return stoodNanos(nanoTime.getAsLong()) > 0
                ? OptionalLong.of(nowMillis() + 1)
                : OptionalLong.empty();
    }

    private long stoodNanos(long nowNanos) {
        return leading && awaitsCommit ? Math.max(0, nowNanos - stopsNanos) : 0;
    }
}
