package io.metastore.node.state;

import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.Leadership.Leader;
import io.metastore.node.replication.LeaseClock;
import java.util.function.LongSupplier;

/**
 * Tells the rest of the node who leads, and sets the lease clock accordingly: a new leader's clock
 * continues where the log left it. Apply thread.
 */
public final class RoleTracker {
    private final Leadership leadership;
    private final LeaseClock clock;
    private final LongSupplier applied;

    /**
     * @param applied tells the lease clock in the applied state
     */
    public RoleTracker(Leadership leadership, LeaseClock clock, LongSupplier applied) {
        this.leadership = leadership;
        this.clock = clock;
        this.applied = applied;
    }

    /** The log may have moved the lease clock. */
    void applied() {
        clock.applied(applied.getAsLong());
    }

    /** This member leads now, and has applied every entry of former terms. */
    void leadershipStarted(long term) {
        clock.leadershipStarted(term, applied.getAsLong());
        leadership.set(new Leader(leadership.leader().memberId(), term, true));
    }

    void leadershipStopped() {
        clock.leadershipStopped(applied.getAsLong());
        leadership.set(new Leader(0, leadership.leader().term(), false));
    }

    /**
     * @param leaderId 0 when no leader is known
     */
    void leaderChanged(long leaderId, long term) {
        Leader before = leadership.leader();
        boolean self = before.self() && before.term() == term;
        leadership.set(new Leader(leaderId, term, self && leaderId != 0));
    }
}
