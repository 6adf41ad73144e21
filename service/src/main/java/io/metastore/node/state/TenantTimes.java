package io.metastore.node.state;

import io.metastore.command.Command;
import java.util.HashMap;
import java.util.Map;
import java.util.function.LongSupplier;

/** Divides the time of one entry among the tenants that have commands in it. Apply thread. */
public final class TenantTimes {
    /** Learns the time of some commands. */
    public interface Account {
        void applied(long nanos, int commands);
    }

    private static final class Spent {
        long nanos;
        int commands;
    }

    private final LongSupplier nanoTime;
    private final Map<Integer, Spent> spent = new HashMap<>();
    private long lastNanos;
    private long commandsNanos;
    private long commitNanos;

    TenantTimes(LongSupplier nanoTime) {
        this.nanoTime = nanoTime;
    }

    void begin() {
        spent.clear();
        commandsNanos = 0;
        lastNanos = nanoTime.getAsLong();
    }

    /** Imports have a rate of their own. */
    void applied(Command command) {
        long nanos = lap();
        commandsNanos += nanos;
        if (!command.hasImportPart()) {
            Spent its = spent.computeIfAbsent(command.getTenant(), first -> new Spent());
            its.nanos += nanos;
            // Each lease counts like a write. Its grant was held to the tenant's rate of writes.
            its.commands += Math.max(1, command.getLeaseExpiry().getIdsCount());
        }
    }

    void committed() {
        commitNanos = lap();
    }

    /**
     * Charges a tenant its commands, its part of the commit, and its events, which have just been
     * published.
     */
    public void charge(int tenant, Account account) {
        long eventsNanos = lap();
        Spent its = spent.remove(tenant);
        if (its != null) {
            account.applied(
                    its.nanos
                            + (long) ((double) commitNanos * its.nanos / Math.max(1, commandsNanos))
                            + eventsNanos,
                    its.commands);
        }
    }

    private long lap() {
        long before = lastNanos;
        lastNanos = nanoTime.getAsLong();
        return lastNanos - before;
    }
}
