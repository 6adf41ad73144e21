package io.metastore.node;

import io.metastore.node.limits.MemberLimits;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.state.Replica;

/** Informs the other parts of a node about changes in the replicated state. */
final class StateReactions implements Replica.Listener {
    private final MemberLimits limits;
    private final MembershipController membership;
    private final TenantLifecycle tenants;
    private final TenantTicks ticks;
    private final NodeEnvironment environment;

    StateReactions(
            MemberLimits limits,
            MembershipController membership,
            TenantLifecycle tenants,
            TenantTicks ticks,
            NodeEnvironment environment) {
        this.limits = limits;
        this.membership = membership;
        this.tenants = tenants;
        this.ticks = ticks;
        this.environment = environment;
    }

    @Override
    public void applied(int entryBytes) {
        limits.applied(entryBytes);
    }

    @Override
    public void membersChanged() {
        membership.membersChanged();
    }

    @Override
    public void stateReplaced() {
        tenants.stateReplaced();
        membership.membersChanged();
    }

    @Override
    public void leadershipStarted() {
        environment.timer().execute(ticks::tick);
    }

    @Override
    public void failed(Throwable cause) {
        environment.events().failed(cause);
    }
}
