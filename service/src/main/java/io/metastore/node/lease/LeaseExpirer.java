package io.metastore.node.lease;

import io.metastore.command.Command;
import io.metastore.command.LeaseClockTick;
import io.metastore.command.LeaseExpiry;
import io.metastore.jdk.Background;
import io.metastore.lease.LeaseStore;
import io.metastore.node.replication.LeaseClock;
import io.metastore.node.replication.Proposer;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.function.BooleanSupplier;

/**
 * Expires leases while this member leads: it proposes the expiry of those whose time is up. It also
 * moves the replicated lease clock when there are no other entries, so that a new leader continues
 * at most a tick behind. Runs on the timer.
 */
public final class LeaseExpirer {
    /** Leases that one command may expire. */
    static final int EXPIRED_PER_COMMAND_MAX = 500;

    /** Expiry commands that may be in progress. */
    static final int COMMANDS_IN_FLIGHT_MAX = 1;

    /** How far the replicated clock may fall behind the leader's while there are leases. */
    static final long CLOCK_LAG_MILLIS_MAX = 1000;

    private final LeaseStore leases;
    private final LeaseClock clock;
    private final BooleanSupplier inCharge;
    private final Proposer proposals;
    private final Executor timer;
    private final AtomicInteger inFlight = new AtomicInteger();

    /**
     * @param inCharge whether this member leads, and its cluster is no standby
     */
    public LeaseExpirer(
            LeaseStore leases,
            LeaseClock clock,
            BooleanSupplier inCharge,
            Proposer proposals,
            Executor timer) {
        this.leases = leases;
        this.clock = clock;
        this.inCharge = inCharge;
        this.proposals = proposals;
        this.timer = timer;
    }

    public void tick() {
        if (isDue()
                && !expire()
                && clock.nowMillis() - leases.clockMillis() >= CLOCK_LAG_MILLIS_MAX) {
            moveClock();
        }
    }

    /** For a tenant besides "default". One tick of the clock serves them all. */
    public void expireIfDue() {
        if (isDue()) {
            var unused = expire();
        }
    }

    /**
     * Moves the clock for the leases of such tenants, if it has fallen behind. Only on the leader.
     */
    public void tickForTenants(long appliedClockMillis) {
        if (inFlight.get() < COMMANDS_IN_FLIGHT_MAX
                && clock.nowMillis() - appliedClockMillis >= CLOCK_LAG_MILLIS_MAX) {
            moveClock();
        }
    }

    private boolean isDue() {
        return !leases.isEmpty()
                && inCharge.getAsBoolean()
                && inFlight.get() < COMMANDS_IN_FLIGHT_MAX;
    }

    private boolean expire() {
        // The clock cuts off fractions, so a lease may have begun almost a millisecond after its
        // stamp.
        List<Long> expired = leases.expired(clock.nowMillis() - 1, EXPIRED_PER_COMMAND_MAX);
        if (!expired.isEmpty()) {
            submit(
                    Command.newBuilder()
                            .setLeaseExpiry(LeaseExpiry.newBuilder().addAllIds(expired)));
        }
        return !expired.isEmpty();
    }

    private void moveClock() {
        submit(Command.newBuilder().setLeaseClockTick(LeaseClockTick.getDefaultInstance()));
    }

    private void submit(Command.Builder command) {
        inFlight.incrementAndGet();
        proposals
                .submitOwn(command, timer)
                .whenComplete((done, failure) -> inFlight.decrementAndGet())
                .whenComplete(Background::reportError);
    }
}
