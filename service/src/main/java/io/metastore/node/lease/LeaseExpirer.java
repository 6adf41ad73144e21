package io.metastore.node.lease;

import com.google.protobuf.Message;
import io.metastore.command.Command;
import io.metastore.command.LeaseExpiry;
import io.metastore.lease.LeaseStore;
import io.metastore.node.replication.LeaseClock;
import io.metastore.node.replication.Proposer;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.function.BooleanSupplier;

/**
 * Expires the leases of one tenant while this member leads: it proposes the expiry of those whose
 * time is up. {@link ExpiryRounds} decides when. Runs on the timer.
 */
public final class LeaseExpirer {
    private final LeaseStore leases;
    private final LeaseClock clock;
    private final BooleanSupplier inCharge;
    private final Proposer proposals;
    private final Executor timer;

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

    /** Whether there are leases that this member has to end, now or later. */
    boolean hasLeases() {
        return !leases.isEmpty() && inCharge.getAsBoolean();
    }

    boolean hasOverdue() {
        return hasLeases() && !overdue(1).isEmpty();
    }

    /** Proposes the expiry of the leases that have been overdue for the longest time. */
    CompletionStage<Message> expire(int leasesMax) {
        var expiry = LeaseExpiry.newBuilder().addAllIds(overdue(leasesMax));
        return proposals.submitOwn(Command.newBuilder().setLeaseExpiry(expiry), timer);
    }

    private List<Long> overdue(int max) {
        // The clock cuts off fractions, so a lease may have begun almost a millisecond after its
        // stamp.
        return leases.expired(clock.nowMillis() - 1, max);
    }
}
