package io.metastore.simulation;

import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.simulation.process.Lane;
import java.util.List;
import java.util.concurrent.Executor;
import java.util.function.BiConsumer;

/** Clients that renew a lease once, late in its life, and then rely on what they were told. */
final class LeaseHolders {
    private static final long TTL_SECONDS = 7;
    private static final long RENEWAL_NANOS = 4_500_000_000L;
    private static final long PAUSE_NANOS = 150_000_000;

    private final Cluster cluster;
    private final Lane lane;
    private long nextId = 5_000_000;
    private boolean stopped;

    LeaseHolders(Cluster cluster) {
        this.cluster = cluster;
        this.lane = cluster.scheduler().lane(cluster.world(), "lease holders");
    }

    void start() {
        if (stopped) {
            return;
        }
        long id = nextId++;
        var grant = LeaseGrantRequest.newBuilder().setID(id).setTTL(TTL_SECONDS).build();
        atAnyMember((tenant, caller) -> tenant.leases().grant(grant, caller));
        lane.after(RENEWAL_NANOS, "renew", () -> renew(id));
        lane.after(PAUSE_NANOS, "grant", this::start);
    }

    private void renew(long id) {
        long sentMillis = cluster.scheduler().nowMillis();
        var request = LeaseKeepAliveRequest.newBuilder().setID(id).build();
        atAnyMember(
                (tenant, caller) ->
                        tenant.leases()
                                .keepAlive(request, caller)
                                .thenAccept(
                                        answer ->
                                                lane.after(
                                                        0,
                                                        "renewed",
                                                        () ->
                                                                told(
                                                                        id,
                                                                        sentMillis,
                                                                        answer.getTTL()))));
    }

    private void told(long id, long sentMillis, long seconds) {
        if (seconds > 0) {
            cluster.order().of(0).leases().promised(id, sentMillis, seconds);
            cluster.scheduler()
                    .count(seconds < TTL_SECONDS ? "times left promised" : "leases renewed");
        }
    }

    private void atAnyMember(BiConsumer<Tenant, Caller> call) {
        List<SimulatedMember> members = cluster.serving(0);
        if (!members.isEmpty()) {
            SimulatedMember member = members.get(lane.random().nextInt(members.size()));
            Tenant tenant = member.tenant(0);
            Executor thread = member.thread("lease holder");
            thread.execute(() -> call.accept(tenant, Caller.ofMember(thread)));
        }
    }

    void stop() {
        stopped = true;
    }
}
