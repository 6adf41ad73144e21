package io.metastore.node.lease;

import io.metastore.jdk.Background;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;

/**
 * Ends the overdue leases of all tenants as fast as the log applies that, in small rounds.
 *
 * <p>100,000 leases may expire in the same second. One command for all would stop every write for
 * seconds, and one command for each tick would take a minute. So a round ends a few hundred, and
 * the next begins when it has been applied. A client's write waits for one round at most. The
 * tenants with overdue leases have equal parts of each round, so none waits for the leases of
 * another. Runs on the timer.
 */
public final class ExpiryRounds {
    /** Each tenant gets at least one, so a round is larger if there are more tenants than this. */
    static final int LEASES_PER_ROUND = 500;

    private final Executor timer;

    /** The tenants that take part in the next round, if they still have overdue leases then. */
    private final Set<LeaseExpirer> due = new LinkedHashSet<>();

    private int commandsInFlight;

    public ExpiryRounds(Executor timer) {
        this.timer = timer;
    }

    /** Returns whether there are leases that wait for their time, and no expiry is under way. */
    public boolean tick(List<LeaseExpirer> tenants) {
        List<LeaseExpirer> withLeases = tenants.stream().filter(LeaseExpirer::hasLeases).toList();
        due.addAll(withLeases);
        beginUnlessBusy();
        return !withLeases.isEmpty() && commandsInFlight == 0;
    }

    private void beginUnlessBusy() {
        if (commandsInFlight > 0) {
            return;
        }
        due.removeIf(tenant -> !tenant.hasOverdue());
        List<LeaseExpirer> round = List.copyOf(due);
        commandsInFlight = round.size();
        for (LeaseExpirer tenant : round) {
            tenant.expire(Math.max(1, LEASES_PER_ROUND / round.size()))
                    .whenCompleteAsync((done, failure) -> ended(tenant, failure != null), timer)
                    .whenComplete(Background::reportError);
        }
    }

    private void ended(LeaseExpirer tenant, boolean failed) {
        if (failed) {
            // It would probably fail again at once. The next tick brings it back.
            due.remove(tenant);
        }
        commandsInFlight--;
        beginUnlessBusy();
    }
}
