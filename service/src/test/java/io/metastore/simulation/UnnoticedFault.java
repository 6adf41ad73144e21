package io.metastore.simulation;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.simulation.process.Lane;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.BiFunction;

/** One fault, which the clients of all members that still run must not notice. */
final class UnnoticedFault implements Script {
    enum Kind {
        FOLLOWER_STALLS,
        LEADER_STALLS,
        LEADER_IS_KILLED,
        ONE_FOLLOWER_IS_REFUSED,
        ALL_STALL
    }

    static final long ACTIVE_MILLIS = 13_000;
    private static final long BEGIN_NANOS = 3_500_000_000L;
    private static final long FAULT_NANOS = 8_000_000_000L;
    private static final long PAUSE_NANOS = 100_000_000;
    private static final long CALL_MILLIS_MAX = 300;

    /** Half an election timeout until the clock stands, and a few ticks. */
    private static final long KEEPALIVE_MILLIS_MAX = 1000;

    private static final long LEASE = 6_000_000;
    private static final ByteString KEY = ByteString.copyFromUtf8("steady");

    private final Cluster cluster;
    private final Kind kind;
    private final Lane lane;
    private final Map<SimulatedMember, Executor> connections = new LinkedHashMap<>();
    private SimulatedMember leader;
    private long term;
    private int puts;
    private boolean stopped;

    UnnoticedFault(Cluster cluster, Kind kind) {
        this.cluster = cluster;
        this.kind = kind;
        this.lane = cluster.scheduler().lane(cluster.world(), "one fault");
    }

    @Override
    public void start() {
        lane.after(BEGIN_NANOS, "connect", this::connect);
    }

    private void connect() {
        leader =
                cluster.members().stream().filter(SimulatedMember::leads).findFirst().orElseThrow();
        term = leader.node().leadership().leader().term();
        cluster.members().forEach(member -> connections.put(member, member.thread("steady")));
        var grant = LeaseGrantRequest.newBuilder().setID(LEASE).setTTL(4).build();
        call(leader, CALL_MILLIS_MAX, (tenant, caller) -> tenant.leases().grant(grant, caller));
        lane.after(3 * PAUSE_NANOS, "calls", this::callAll);
        lane.after(4 * PAUSE_NANOS + lane.upTo(PAUSE_NANOS), "fault", this::harm);
    }

    private void harm() {
        cluster.scheduler().count(kind.name());
        cluster.scheduler().trace(cluster.world(), "faults", kind + " under " + leader.name());
        SimulatedMember follower =
                cluster.members().stream()
                        .filter(member -> !member.leads())
                        .findFirst()
                        .orElse(leader);
        switch (kind) {
            case FOLLOWER_STALLS -> stall(follower);
            case LEADER_STALLS -> stall(leader);
            case ALL_STALL -> cluster.members().forEach(UnnoticedFault::stall);
            case LEADER_IS_KILLED -> {
                connections.remove(leader);
                ((RealHost) leader.host()).nextEnd(false);
                leader.crash();
            }
            case ONE_FOLLOWER_IS_REFUSED -> {
                connections.remove(follower);
                ((RealHost) follower.host()).reject(List.of(leader), FAULT_NANOS);
            }
        }
    }

    private static void stall(SimulatedMember member) {
        ((RealHost) member.host()).files().hang(FAULT_NANOS);
    }

    private void callAll() {
        if (stopped) {
            return;
        }

        var get = RangeRequest.newBuilder().setKey(KEY).build();
        var renewal = LeaseKeepAliveRequest.newBuilder().setID(LEASE).build();
        for (SimulatedMember member : connections.keySet()) {
            if (kind != Kind.ALL_STALL) {
                var value = ByteString.copyFromUtf8("steady-" + ++puts);
                var put = PutRequest.newBuilder().setKey(KEY).setValue(value).build();
                call(member, CALL_MILLIS_MAX, (tenant, caller) -> tenant.kv().put(put, caller));
            }
            call(member, CALL_MILLIS_MAX, (tenant, caller) -> tenant.kv().range(get, caller));
            call(
                    member,
                    KEEPALIVE_MILLIS_MAX,
                    (tenant, caller) -> tenant.leases().keepAlive(renewal, caller));
        }
        lane.after(PAUSE_NANOS, "calls", this::callAll);
    }

    private void call(
            SimulatedMember member,
            long millisMax,
            BiFunction<Tenant, Caller, CompletionStage<?>> request) {
        Executor thread = connections.get(member);
        Tenant tenant = member.tenant(0);
        var problem = new AtomicReference<Object>("no answer in " + millisMax + " ms");
        thread.execute(
                () ->
                        request.apply(tenant, Caller.ofMember(thread))
                                .whenComplete((answer, failure) -> problem.set(failure)));
        lane.after(
                millisMax * 1_000_000,
                "deadline",
                () ->
                        Acknowledged.require(
                                problem.get() == null || !connections.containsKey(member),
                                "a client of %s notices %s: %s",
                                member.name(),
                                kind,
                                problem.get()));
    }

    @Override
    public void stop() {
        stopped = true;
        Acknowledged.require(!cluster.order().of(0).leases().hasEnded(LEASE), "the lease is lost");
        if (kind == Kind.LEADER_IS_KILLED) {
            leader.start();
        } else {
            Acknowledged.require(
                    leader.leads() && leader.node().leadership().leader().term() == term,
                    "%s has caused an election",
                    kind);
        }
    }
}
