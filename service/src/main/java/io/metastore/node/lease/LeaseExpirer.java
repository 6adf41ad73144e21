package io.metastore.node.lease;

import io.metastore.command.Command;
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
 * Expires leases while this member leads: it proposes the expiry of those whose time is up. Runs on
 * the timer.
 */
public final class LeaseExpirer {
    /** Leases that one command may expire. */
    static final int EXPIRED_PER_COMMAND_MAX = 500;

    /** Expiry commands that may be in progress. */
    static final int COMMANDS_IN_FLIGHT_MAX = 1;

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

    /** Returns whether there are leases that wait for their time, and no expiry is under way. */
    public boolean tick() {
        return isDue() && !expire();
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

    private void submit(Command.Builder command) {
        inFlight.incrementAndGet();
        proposals
                .submitOwn(command, timer)
                .whenComplete((done, failure) -> inFlight.decrementAndGet())
                .whenComplete(Background::reportError);
    }
}
