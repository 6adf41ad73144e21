package io.metastore.node.access;

import io.metastore.auth.LeaseKeys;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.lease.LeaseRows;
import java.util.concurrent.Executor;

/**
 * Finds the keys of a lease for a check of permissions. Any number of deleted keys may lie between
 * two of them.
 *
 * @param brief for an event loop; may throw {@link io.metastore.engine.LongScanException}
 * @param whole for the workers
 */
public record LeaseLookup(LeaseKeys brief, LeaseKeys whole, Executor workers) {
    public static LeaseLookup of(Engine engine, Executor workers) {
        return new LeaseLookup(
                (lease, from) -> {
                    try (Snapshot state = engine.briefSnapshot()) {
                        return LeaseRows.attachedKey(state, lease, from);
                    }
                },
                (lease, from) -> LeaseRows.attachedKey(engine, lease, from),
                workers);
    }
}
