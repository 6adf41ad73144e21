package io.metastore.node.lease;

import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.LeaseLeasesResponse;
import io.metastore.api.etcdserverpb.LeaseStatus;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveResponse;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.lease.Lease;
import io.metastore.lease.LeaseRows;
import io.metastore.lease.LeaseStore;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.LeaseClock;
import java.util.Optional;
import java.util.concurrent.Executor;
import java.util.stream.LongStream;
import java.util.stream.StreamSupport;

/** Reads leases from the applied state. Any thread. */
public final class LeaseReader {
    private final Engine engine;
    private final LeaseStore leases;
    private final LeaseClock clock;
    private final Headers headers;
    private final Executor workers;

    /**
     * @param workers for reads that take long
     */
    public LeaseReader(
            Engine engine, LeaseStore leases, LeaseClock clock, Headers headers, Executor workers) {
        this.engine = engine;
        this.leases = leases;
        this.clock = clock;
        this.headers = headers;
        this.workers = workers;
    }

    boolean isEnding(long id) {
        Lease lease = LeaseRows.find(engine, id);
        return lease != null && lease.isEnding();
    }

    /** Every lease, soonest expiry first. */
    LeaseLeasesResponse all() {
        LeaseLeasesResponse.Builder response =
                LeaseLeasesResponse.newBuilder().setHeader(headers.current());
        for (Lease lease : leases.leases()) {
            response.addLeases(LeaseStatus.newBuilder().setID(lease.id()));
        }
        return response.build();
    }

    int count() {
        return leases.count();
    }

    /** Where to read all leases, because there may be many. */
    Executor workers() {
        return workers;
    }

    /** The ids of all leases. */
    LongStream ids() {
        return StreamSupport.stream(leases.leases().spliterator(), false).mapToLong(Lease::id);
    }

    /**
     * The response to a keepalive that has not renewed its lease. Empty if less than a second is
     * left, because a TTL of 0 means that the lease is gone.
     */
    Optional<LeaseKeepAliveResponse> timeLeft(long id, long clockMillis) {
        var response = LeaseKeepAliveResponse.newBuilder().setHeader(headers.current()).setID(id);
        Lease lease;
        // Only a snapshot fails if the tenant is gone, whose leases may live on in another cluster.
        try (Snapshot snapshot = engine.snapshot()) {
            lease = LeaseRows.find(snapshot, id);
        }
        if (lease == null || lease.isEnding()) {
            return Optional.of(response.build());
        }
        long seconds = Math.min(lease.ttlSeconds(), lease.remainingMillis(clockMillis) / 1000);
        return seconds > 0 ? Optional.of(response.setTTL(seconds).build()) : Optional.empty();
    }

    /** The remaining time of a lease; -1 if there is no such lease. */
    LeaseTimeToLiveResponse timeToLive(LeaseTimeToLiveRequest request) {
        LeaseTimeToLiveResponse.Builder response =
                LeaseTimeToLiveResponse.newBuilder()
                        .setHeader(headers.current())
                        .setID(request.getID());
        try (Snapshot snapshot = engine.snapshot()) {
            Lease lease = LeaseRows.find(snapshot, request.getID());
            if (lease == null) {
                return response.setTTL(-1).build();
            }
            long remainingMillis = lease.remainingMillis(clock.nowMillis());
            response.setTTL(Math.max(0, remainingMillis / 1000)).setGrantedTTL(lease.ttlSeconds());
            if (request.getKeys()) {
                LeaseRows.attachedKeys(snapshot, lease.id())
                        .forEach(key -> response.addKeys(UnsafeByteOperations.unsafeWrap(key)));
            }
            return response.build();
        }
    }
}
