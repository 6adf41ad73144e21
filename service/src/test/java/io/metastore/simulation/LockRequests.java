package io.metastore.simulation;

import static io.metastore.simulation.Acknowledged.require;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.simulation.raft.KeyHistory;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * What one client does for a lock that others want too: it gets a lease, waits for the lock and
 * unlocks. After an error it begins again, and leaves its key to expire.
 */
final class LockRequests implements Supplier<Request<?>> {
    private static final ByteString NAME = ByteString.copyFromUtf8("mutex");
    private static final long TTL_SECONDS = 2;

    private final Cluster cluster;
    private final LeaseRequests leases;
    private long lease;
    private boolean hasLease;
    private @Nullable ByteString owned;

    LockRequests(Cluster cluster, LeaseRequests leases, long firstLease) {
        this.cluster = cluster;
        this.leases = leases;
        this.lease = firstLease;
    }

    @Override
    public Request<?> get() {
        if (owned != null) {
            var unlock = UnlockRequest.newBuilder().setKey(owned).build();
            owned = null;
            return new PlainRequest<>(
                    "unlock",
                    (tenant, caller) -> tenant.locks().unlock(unlock, caller),
                    (done, sent) -> {},
                    error -> {});
        }
        hasLease = !hasLease;
        if (hasLease) {
            return leases.grant(++lease, TTL_SECONDS);
        }
        var lock = LockRequest.newBuilder().setName(NAME).setLease(lease).build();
        return new PlainRequest<>(
                "lock",
                (tenant, caller) -> tenant.locks().lock(lock, caller),
                (answer, sent) -> locked(answer),
                error -> {});
    }

    private void locked(LockResponse answer) {
        KeyHistory keys = cluster.order().of(0).keys();
        KeyValue own = keys.get(answer.getKey(), answer.getHeader().getRevision());
        require(own != null && own.getLease() == lease, "a lock without its key: %s", answer);
        for (KeyValue other : keys.range(KeyRange.ofPrefix(NAME), keys.revision())) {
            require(
                    other.getCreateRevision() >= own.getCreateRevision(),
                    "%s got the lock while %s has it",
                    own,
                    other);
        }
        owned = answer.getKey();
        cluster.scheduler().count("locks");
    }
}
