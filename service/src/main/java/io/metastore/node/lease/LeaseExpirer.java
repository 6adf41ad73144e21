package io.metastore.node.lease;

import io.metastore.command.Command;
import io.metastore.command.LeaseClockTick;
import io.metastore.command.LeaseExpiry;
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
        if (!inCharge.getAsBoolean()
                || leases.isEmpty()
                || inFlight.get() >= COMMANDS_IN_FLIGHT_MAX) {
            return;
        }
        long now = clock.nowMillis();
        List<Long> expired = leases.expired(now, EXPIRED_PER_COMMAND_MAX);
        if (!expired.isEmpty()) {
            LeaseExpiry expiry = LeaseExpiry.newBuilder().addAllIds(expired).build();
            submit(Command.newBuilder().setLeaseExpiry(expiry).build());
        } else if (now - leases.clockMillis() >= CLOCK_LAG_MILLIS_MAX) {
            LeaseClockTick tick = LeaseClockTick.getDefaultInstance();
            submit(Command.newBuilder().setLeaseClockTick(tick).build());
        }
    }

    private void submit(Command command) {
        inFlight.incrementAndGet();
        proposals
                .submit(command, timer)
                .whenComplete((done, failure) -> inFlight.decrementAndGet());
    }
}
