package io.metastore.apply;

import io.metastore.mvcc.Change;
import java.util.List;

/**
 * The result of one entry.
 *
 * @param outcomes the outcome of each command, in order; empty if the entry was a retry
 * @param changes the changes of keys for watchers, in order of revision
 * @param changesLeftOut the number of changes if they were too many for the list, which is empty
 *     then. Watchers must read them from history
 * @param expiredLeases the number of leases that expired
 * @param compacted whether a command changed the compact revision
 * @param membersChanged whether a command may have changed the member list
 * @param tenants what it has done to the tenants besides "default"
 */
public record EntryResult(
        List<Outcome> outcomes,
        List<Change> changes,
        long changesLeftOut,
        int expiredLeases,
        boolean compacted,
        boolean membersChanged,
        Tenants tenants) {

    /**
     * What an entry has done to the other tenants.
     *
     * @param parts in the order of the entry. They have no outcomes, and a tenant may have several
     * @param registerChanged whether a tenant was added, changed or removed
     */
    public record Tenants(List<Part> parts, boolean registerChanged) {
        static final Tenants NONE = new Tenants(List.of(), false);
    }

    /** The result of some commands of one tenant. */
    public record Part(int tenant, EntryResult result) {}

    static final EntryResult RETRY =
            new EntryResult(List.of(), List.of(), 0, 0, false, false, Tenants.NONE);
}
