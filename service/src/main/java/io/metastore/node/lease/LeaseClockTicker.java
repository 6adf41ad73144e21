package io.metastore.node.lease;

import io.metastore.command.Command;
import io.metastore.command.LeaseClockTick;
import io.metastore.jdk.Background;
import io.metastore.node.replication.LeaseClock;
import io.metastore.node.replication.Proposer;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.LongSupplier;

/**
 * Moves the replicated lease clock while there are no other entries, so that a new leader continues
 * at most a second behind. One clock serves all tenants. Runs on the timer.
 */
public final class LeaseClockTicker {
    /** How far the replicated clock may fall behind the leader's while there are leases. */
    static final long CLOCK_LAG_MILLIS_MAX = 1000;

    private final LeaseClock clock;
    private final LongSupplier appliedMillis;
    private final Proposer proposals;
    private final Executor timer;
    private final AtomicBoolean inFlight = new AtomicBoolean();

    public LeaseClockTicker(
            LeaseClock clock, LongSupplier appliedMillis, Proposer proposals, Executor timer) {
        this.clock = clock;
        this.appliedMillis = appliedMillis;
        this.proposals = proposals;
        this.timer = timer;
    }

    /** To be called on the leader, while leases wait for their time. */
    public void tick() {
        boolean lags = clock.nowMillis() - appliedMillis.getAsLong() >= CLOCK_LAG_MILLIS_MAX;
        // Only a commit lets a clock go on that stands.
        if ((lags || clock.standingMillis().isPresent()) && inFlight.compareAndSet(false, true)) {
            proposals
                    .submitOwn(
                            Command.newBuilder()
                                    .setLeaseClockTick(LeaseClockTick.getDefaultInstance()),
                            timer)
                    .whenComplete((done, failure) -> inFlight.set(false))
                    .whenComplete(Background::reportError);
        }
    }
}
