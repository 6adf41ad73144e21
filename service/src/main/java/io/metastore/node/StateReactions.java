package io.metastore.node;

import io.metastore.node.admission.SpaceGuards;
import io.metastore.node.lease.LeaseExpirer;
import io.metastore.node.maintenance.Compaction;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.state.Replica;

/** Informs the other parts of a node about changes in the replicated state. */
record StateReactions(
        SpaceGuards space,
        Compaction compaction,
        MembershipController membership,
        LeaseExpirer leases,
        Tenants tenants,
        NodeEnvironment environment)
        implements Replica.Listener {
    @Override
    public void applied(int entryBytes) {
        space.applied(entryBytes);
    }

    @Override
    public void compacted() {
        compaction.wake();
    }

    @Override
    public void membersChanged() {
        membership.membersChanged();
    }

    @Override
    public void stateReplaced() {
        membership.membersChanged();
        compaction.wake();
        tenants.stateReplaced();
    }

    @Override
    public void leadershipStarted() {
        environment.timer().execute(leases::tick);
    }

    @Override
    public void failed(Throwable cause) {
        environment.events().failed(cause);
    }
}
