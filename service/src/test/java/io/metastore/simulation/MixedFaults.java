package io.metastore.simulation;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.node.health.MemberHealth;
import io.metastore.simulation.FaultMix.Fault;
import io.metastore.simulation.FaultMix.Kind;
import io.metastore.simulation.process.Lane;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletionException;
import java.util.concurrent.Executor;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Under any {@link FaultMix}, checks the rule of ADR 0105. If a majority can sync and its members
 * reach each other, the writes at all members of such a majority go on. Otherwise a leader that a
 * majority answers serves reads. A member that writes nothing is not ready.
 */
final class MixedFaults implements Script {
    static final long ACTIVE_MILLIS = 16_500;

    private static final long MILLI = 1_000_000;
    private static final long BEGIN_MILLIS = 3_500;
    private static final long CALLS_MILLIS = 100;

    /** The early faults come this long before the others. */
    private static final long EARLY_MILLIS = 4_000;

    /** A leader that has to go within this time of a fault may not have heard of it. */
    private static final long NOTICED_MILLIS = 1_400;

    private static final long PAUSE_MILLIS_MAX = 3_000;
    private static final long HARD_PAUSE_MILLIS_MAX = 5_000;
    private static final int SYNCS_OF_AN_ELECTION = 9;
    private static final long RESERVE_BYTES = 1 << 30;
    private static final List<Long> LOG_BYTES = List.of(16L << 10, 64L << 10, 64L << 20);

    /** With less on its way for each sync, a slow disk could not keep up with the writes at all. */
    private static final long SLOW_LOG_BYTES_MIN = 256 << 10;

    private static final ByteString KEY = ByteString.copyFromUtf8("steady");

    private final Cluster cluster;
    private final Lane lane;
    private final FaultMix mix;
    private final boolean drawn;
    private final LeaseHolders holders;
    private final long slowSyncMillis;
    private final List<Caller> callers = new ArrayList<>();
    private final List<SimulatedMember> members = new ArrayList<>();
    private final Set<Long> ledTerms = new HashSet<>();

    /** When each member has last answered a write, or else when the last fault has begun. */
    private final long[] writtenMillis;

    private long readMillis;
    private long longestPauseMillis;
    private boolean complete;
    private boolean leftEarly;
    private @Nullable SimulatedMember lastLeader;
    private long lastTerm;
    private int puts;
    private boolean stopped;

    /**
     * @param second what happens before a stall of the leader's disk; null for a random mix
     */
    MixedFaults(Cluster cluster, @Nullable Kind second) {
        this.cluster = cluster;
        this.lane = cluster.scheduler().lane(cluster.world(), "mixed faults");
        this.holders = new LeaseHolders(cluster);
        int size = cluster.members().size();
        this.mix =
                second == null
                        ? FaultMix.drawn(size, lane.random())
                        : FaultMix.stalledLeaderAnd(second);
        this.drawn = second == null;
        this.writtenMillis = new long[size];
        this.slowSyncMillis = mix.hasAny(Kind.SLOW_DISK) ? 20 + lane.upTo(280) : 0;
        for (SimulatedMember member : cluster.members()) {
            long bytes = LOG_BYTES.get(drawn ? lane.random().nextInt(LOG_BYTES.size()) : 0);
            host(member).limitLog(slowSyncMillis > 0 ? Math.max(bytes, SLOW_LOG_BYTES_MIN) : bytes);
        }
        if (slowSyncMillis > 0) {
            // With a snapshot each second, a slow disk would never catch up from the log.
            cluster.setSnapshotEntries(10_000);
        }
        cluster.reserve(RESERVE_BYTES);
        if (lane.random().nextInt(4) == 0) {
            cluster.readByLease();
        }
    }

    @Override
    public void start() {
        holders.start();
        after(BEGIN_MILLIS, this::begin);
    }

    private void begin() {
        members.addAll(cluster.members());
        members.sort(Comparator.comparing(member -> !member.leads()));
        members.forEach(member -> callers.add(Caller.ofMember(member.thread("steady"))));
        cluster.scheduler().trace(cluster.world(), "faults", mix + " among " + names());
        long lateMillis = EARLY_MILLIS + lane.upTo(500);
        for (Fault fault : mix.faults()) {
            boolean early =
                    drawn ? lane.random().nextInt(3) == 0 : fault.kind() != Kind.STALLED_DISK;
            after(early ? 0 : lateMillis, () -> inflict(fault));
        }
        after(lateMillis, this::completed);
        after(
                lateMillis + NOTICED_MILLIS,
                () -> leftEarly = lastLeader == null || !lastLeader.leads());
        callAll();
    }

    private void completed() {
        complete = true;
        readMillis = now();
        Arrays.fill(writtenMillis, now());
        lastLeader =
                members.stream()
                        .filter(SimulatedMember::leads)
                        .max(Comparator.comparingLong(MixedFaults::term))
                        .orElse(null);
        lastTerm = lastLeader == null ? 0 : term(lastLeader);
        ledTerms.clear();
    }

    private void inflict(Fault fault) {
        cluster.scheduler().count(fault.kind().name());
        cluster.scheduler().trace(cluster.world(), "faults", fault.toString());
        SimulatedMember member = members.get(fault.member());
        SimulatedMember other = members.get(fault.other());
        RealHost host = host(member);
        long leftNanos = (ACTIVE_MILLIS - now()) * MILLI;
        switch (fault.kind()) {
            case STALLED_DISK -> host.files().hang(leftNanos);
            case STALLED_LOG -> host.files().hangLog(leftNanos);
            case SLOW_DISK -> host.files().slowDown(slowSyncMillis * MILLI);
            case FULL_DISK -> host.files().setFreeBytes(RESERVE_BYTES * 3 / 4);
            case THROTTLED -> throttle(member);
            case PAUSED -> pause(member, leftNanos);
            case KILLED -> member.crash();
            case CUT -> {
                cluster.network().cut(member.id(), other.id());
                cluster.network().cut(other.id(), member.id());
            }
            case CUT_ONE_WAY -> cluster.network().cut(member.id(), other.id());
            case NO_DIALING -> host.ports().drop(member.id(), other.id(), leftNanos);
            case REFUSED -> host.reject(List.of(other), leftNanos);
        }
    }

    /** As a limit of the processor does. */
    private void throttle(SimulatedMember member) {
        pause(member, 200 * MILLI);
        after(500, () -> throttle(member));
    }

    private void pause(SimulatedMember member, long nanos) {
        if (member.isRunning()) {
            member.process().pauseUntil(cluster.scheduler().nowNanos() + nanos);
        }
    }

    private void callAll() {
        for (int number = 0; number < members.size(); number++) {
            if (members.get(number).isRunning()) {
                call(number);
            }
        }
        members.stream()
                .filter(SimulatedMember::leads)
                .forEach(leader -> ledTerms.add(term(leader)));
        if (complete) {
            observe();
        }
        after(CALLS_MILLIS, this::callAll);
    }

    private void call(int number) {
        Tenant tenant = members.get(number).tenant(0);
        Caller caller = callers.get(number);
        var value = ByteString.copyFromUtf8("steady-" + ++puts + ".".repeat(500));
        var put = PutRequest.newBuilder().setKey(KEY).setValue(value).build();
        var get = RangeRequest.newBuilder().setKey(KEY).build();
        Executor thread = caller.executor();
        thread.execute(
                () -> {
                    tenant.kv()
                            .put(put, caller)
                            .whenComplete((answer, failure) -> written(number, failure));
                    tenant.kv().range(get, caller).thenRun(() -> readMillis = now());
                });
    }

    /** A refusal for space is an answer, unless a majority could work that has room. */
    private void written(int number, @Nullable Throwable failure) {
        Throwable cause = failure instanceof CompletionException ? failure.getCause() : failure;
        if (cause == null
                || (cause instanceof EtcdException refusal
                        && refusal.error() == EtcdError.NO_SPACE
                        && mix.workingMajorities().stream().noneMatch(this::hasRoom))) {
            writtenMillis[number] = now();
        }
    }

    private boolean hasRoom(List<Integer> majority) {
        return majority.stream().noneMatch(member -> mix.has(member, Kind.FULL_DISK));
    }

    private void observe() {
        long pauseMillis =
                mix.workingMajorities().stream()
                        .mapToLong(
                                majority ->
                                        majority.stream()
                                                .mapToLong(member -> now() - writtenMillis[member])
                                                .max()
                                                .orElseThrow())
                        .min()
                        .orElse(0);
        longestPauseMillis = Math.max(longestPauseMillis, pauseMillis);
    }

    private void judge() {
        if (!mix.workingMajorities().isEmpty()) {
            boolean hard = mix.hasAny(Kind.THROTTLED) || hadSplitVote();
            long millisMax =
                    (hard ? HARD_PAUSE_MILLIS_MAX : PAUSE_MILLIS_MAX)
                            + SYNCS_OF_AN_ELECTION * slowSyncMillis;
            cluster.scheduler().count("pauses below " + (longestPauseMillis / 1000 + 1) + " s");
            require(
                    longestPauseMillis <= millisMax,
                    "writes pause for " + longestPauseMillis + " ms");
        } else if (mustKeepItsLeader()) {
            cluster.scheduler().count("leaders kept for reads");
            require(now() - readMillis < 2000, "reads have ended");
        }
        for (int number = 0; number < members.size(); number++) {
            if (mix.runs(number)
                    && !mix.hasAny(Kind.FULL_DISK)
                    && now() - writtenMillis[number] > HARD_PAUSE_MILLIS_MAX + 1000) {
                MemberHealth health = members.get(number).node().health();
                require(
                        !health.troubles().isEmpty() || !health.leaderProblem().isEmpty(),
                        number + " is ready without writes");
            }
        }
    }

    /** Whether a term has passed without a leader. */
    private boolean hadSplitVote() {
        var terms = ledTerms.stream().mapToLong(term -> term).summaryStatistics();
        long first = lastLeader == null ? terms.getMin() : Math.min(terms.getMin(), lastTerm);
        return terms.getCount() > 0
                && terms.getMax() - first > ledTerms.stream().filter(term -> term > first).count();
    }

    /**
     * A member that the leader does not reach gets no write, so nobody sees that its disk stalls.
     */
    private boolean mustKeepItsLeader() {
        int leader = members.indexOf(lastLeader);
        return !leftEarly
                && mix.isAnswered(leader)
                && IntStream.range(0, members.size())
                        .allMatch(
                                other ->
                                        mix.syncs(other)
                                                || !mix.runs(other)
                                                || mix.connects(leader, other));
    }

    private void require(boolean condition, String problem) {
        Acknowledged.require(condition, "%s with %s among %s", problem, mix.faults(), names());
    }

    private List<String> names() {
        return members.stream().map(SimulatedMember::name).toList();
    }

    private static long term(SimulatedMember member) {
        return member.node().leadership().leader().term();
    }

    private long now() {
        return cluster.scheduler().nowMillis();
    }

    private void after(long millis, Runnable step) {
        lane.after(
                millis * MILLI,
                "fault",
                () -> {
                    if (!stopped) {
                        step.run();
                    }
                });
    }

    private static RealHost host(SimulatedMember member) {
        return (RealHost) member.host();
    }

    @Override
    public void stop() {
        judge();
        stopped = true;
        holders.stop();
        cluster.network().heal();
        for (SimulatedMember member : members) {
            host(member).files().slowDown(0);
            host(member).files().setFreeBytes(Long.MAX_VALUE);
            if (!member.isRunning()) {
                member.start();
            }
        }
    }
}
