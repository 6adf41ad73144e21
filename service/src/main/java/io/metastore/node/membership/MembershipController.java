package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.jdk.Background;
import io.metastore.metrics.Meters;
import io.metastore.node.disk.DiskSpace;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.health.Patience;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.peer.ClusterResponse;
import io.metastore.peer.DiskRoom;
import io.metastore.peer.LeaderFitness;
import io.metastore.peer.ProgressResponse;
import io.metastore.peer.PromotionCheckResponse;
import io.metastore.peer.RaftMembershipResponse;
import io.metastore.raft.Consensus;
import io.metastore.raft.Peer;
import io.metastore.raft.Role;
import java.util.Collection;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongFunction;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Creates and runs the components that keep the member list and the Raft configuration in step, and
 * answers what other members ask about both.
 */
public final class MembershipController {
    private final ClusterView cluster;
    private final ReconfigurationRules rules;
    private final Consensus consensus;
    private final Leadership leadership;
    private final NodeEnvironment environment;
    private final TaskScheduler timer;
    private final PeerRequestSender requests;
    private final PeerHealth health;
    private final RaftMembership membership;
    private final PromotionCheck promotionCheck;
    private final Reconfiguration reconfiguration;
    private final RemovalDetector removal;
    private final LeadershipTransfer transfer;
    private final LeaderPlacement placement;
    private final MemberHealth ownHealth;
    private final StepAside stepAside;
    private volatile boolean stopping;
    private volatile Supplier<CompletionStage<Void>> dismissal =
            () -> CompletableFuture.completedStage(null);

    public MembershipController(
            ClusterView cluster,
            ReconfigurationRules rules,
            Consensus consensus,
            Leadership leadership,
            NodeEnvironment environment) {
        this.cluster = cluster;
        this.rules = rules;
        this.consensus = consensus;
        this.leadership = leadership;
        this.environment = environment;
        timer = environment.timer();
        requests = new PeerRequestSender(consensus);
        health = new PeerHealth(cluster, requests, consensus, environment.nanoTime());
        membership = new RaftMembership(cluster, consensus, requests);
        promotionCheck = new PromotionCheck(cluster, leadership, rules, consensus, requests);
        reconfiguration = new Reconfiguration(cluster, health, leadership, consensus, timer);
        removal =
                new RemovalDetector(
                        cluster, leadership, membership, timer, environment.events()::failed);
        transfer =
                new LeadershipTransfer(
                        cluster,
                        leadership,
                        consensus,
                        this::diskStalls,
                        timer,
                        rules.timeoutMillis());
        placement = new LeaderPlacement(cluster, health, leadership, this::moveTo, environment);
        ownHealth = new MemberHealth(environment, new Patience(leadership.electionTimeoutMillis()));
        stepAside = new StepAside(cluster, health, ownHealth, leadership, consensus, environment);
    }

    public void measure(Meters meters) {
        cluster.measure(meters);
        placement.measure(meters);
        ownHealth.measure(meters);
        stepAside.measure(meters);
    }

    private boolean diskStalls(long memberId) {
        return memberId == cluster.self() ? ownHealth.diskStalls() : health.diskStalls(memberId);
    }

    private CompletionStage<Void> moveTo(long successor) {
        return transfer.move(successor, rules.timeoutMillis());
    }

    /**
     * Begins the periodic work.
     *
     * @param published completes when the member list is current. The leader does not change the
     *     configuration before: an old list may name members that are lost
     * @param alarms the raised alarms, for the log
     * @param clearCorrupt clears the alarm CORRUPT of the member with an id
     * @param observer runs on the timer after each look at the cluster
     */
    public void start(
            CompletionStage<Void> published,
            Supplier<List<AlarmMember>> alarms,
            LongFunction<CompletionStage<?>> clearCorrupt,
            Runnable observer) {
        ClusterMonitor monitor =
                new ClusterMonitor(cluster, health, ownHealth, leadership, alarms, environment);
        CorruptMembers corrupt =
                new CorruptMembers(cluster, health, leadership, this::moveTo, clearCorrupt);
        environment.watchdog().every(PeerHealth.TICK_MILLIS, health::tick);
        environment.watchdog().every(MemberHealth.TICK_MILLIS, stepAside::tick);
        timer.every(RemovalDetector.TICK_MILLIS, removal::tick);
        timer.every(
                ClusterMonitor.TICK_MILLIS,
                () -> {
                    // A member that has closed its connections cannot tell who is unreachable.
                    if (!stopping || consensus.status().role() != Role.STOPPED) {
                        monitor.tick();
                        observer.run();
                    }
                });
        published
                .thenRun(
                        () -> {
                            cluster.becameCurrent();
                            timer.every(Reconfiguration.TICK_MILLIS, reconfiguration::tick);
                            timer.every(CorruptMembers.TICK_MILLIS, corrupt::tick);
                            timer.every(LeaderPlacement.TICK_MILLIS, placement::tick);
                        })
                .whenComplete(Background::reportError);
    }

    /** Begins to compare the disk of this member with those of the others. */
    public void watchDisks(DiskSpace disk) {
        var comparison = new DiskComparison(disk, cluster, health, ownHealth, stepAside);
        environment
                .watchdog()
                .every(
                        MemberHealth.TICK_MILLIS,
                        () -> comparison.tick(consensus.activity().leads()));
    }

    /**
     * Begins to check that the others look for this member where it is.
     *
     * @param listener learns what is wrong and how to correct it; empty when that is over
     */
    public void watchAddress(OwnAddress own, Consumer<String> listener) {
        var check = new AddressDiagnosis(own, cluster, health, consensus, environment);
        Consumer<String> all = listener.andThen(ownHealth::setWrongAddress);
        environment.watchdog().every(PeerHealth.TICK_MILLIS, () -> all.accept(check.tick()));
    }

    /** Follows a change of the member list; apply thread. */
    public void membersChanged() {
        cluster.refresh();
        consensus.reachAt(cluster.members().stream().map(Peer::of).toList());
        if (cluster.isCurrent()) {
            // Now, because a client may be waiting for the configuration to follow.
            timer.execute(reconfiguration::tick);
        }
    }

    public ClusterService service(
            Proposals proposals,
            LinearizableReads reads,
            Headers headers,
            @Nullable Supplier<List<String>> tenantHosts) {
        ConfigurationWaiter configuration =
                new ConfigurationWaiter(membership, leadership, timer, rules.timeoutMillis());
        PromotionInquiry inquiry =
                new PromotionInquiry(
                        promotionCheck, leadership, requests, timer, rules.timeoutMillis());
        return new ClusterService(
                cluster,
                reads,
                headers,
                new MemberListChanges(
                        new MemberChecks(cluster, health, this::diskStalls, rules),
                        proposals,
                        configuration,
                        this::unixSeconds),
                new LearnerPromotion(inquiry, proposals, configuration),
                tenantHosts);
    }

    public PeerHealth peerHealth() {
        return health;
    }

    private long unixSeconds() {
        return TimeUnit.MILLISECONDS.toSeconds(environment.wallMillis().getAsLong());
    }

    /** Moves leadership to another voter before this member stops. Blocks up to the given time. */
    public void handOver(long millis) {
        stopping = true;
        transfer.handOver(health::confirmedSuccessor, millis);
    }

    /** Sets how this member sends its clients away when it is removed. That must not block. */
    public void onDeparture(Supplier<CompletionStage<Void>> dismissClients) {
        dismissal = dismissClients;
    }

    /** Completes when the clients have left. A corrupt member serves none, and may be repaired. */
    public CompletionStage<Void> depart() {
        return consensus
                .readBarrier()
                .thenCompose(
                        upToDate ->
                                cluster.isRemoved() && !cluster.isCorrupt()
                                        ? dismissal.get()
                                        : CompletableFuture.completedStage(null));
    }

    /** What this member tells the others about itself as a possible leader. */
    public ProgressResponse candidacy(DiskRoom room) {
        LeaderFitness withRoom = ownHealth.isHeldUp() ? LeaderFitness.HELD_UP : LeaderFitness.FIT;
        LeaderFitness running = room == DiskRoom.SUFFICIENT ? withRoom : LeaderFitness.DISK_FULL;
        return ProgressResponse.newBuilder()
                .setLeaderPriority(cluster.leaderPriority())
                .setLeaderFitness(stopping ? LeaderFitness.STOPPING : running)
                .setDiskRoom(room)
                .setSyncedIndex(consensus.activity().sync().syncedIndex())
                .setDiskStalls(ownHealth.diskStalls())
                .setLacksPeerCertificates(consensus.lacksPeerCertificates())
                .addAllUnreachedMemberIds(health.unreached())
                .addAllReplaceableMemberIds(stepAside.replaceable())
                .addAllTroubles(ownHealth.troubles())
                .setOnlyLacksSpace(ownHealth.onlyLacksSpace())
                .build();
    }

    /** Whether this member can do its work. */
    public MemberHealth ownHealth() {
        return ownHealth;
    }

    public LeaderPlacement placement() {
        return placement;
    }

    public LeadershipTransfer transfer() {
        return transfer;
    }

    /** What has happened to the cluster. */
    public ClusterTimeline timeline() {
        return new ClusterTimeline(environment.events().timeline(), cluster, health, requests);
    }

    /** How the other members respond to this one. */
    public Collection<PeerStats> peerStats() {
        return health.stats();
    }

    /**
     * What another member said about itself when it responded last; empty if it does not respond.
     */
    public Optional<MemberReport> report(long memberId) {
        return health.report(memberId);
    }

    public ClusterResponse describeCluster() {
        var description = cluster.describe().toBuilder();
        consensus
                .lineage()
                .filter(own -> own.record().hasHistory() && !leadership.isKnown())
                .ifPresent(own -> description.setWaitingHistory(own.info()));
        return description.build();
    }

    public CompletionStage<RaftMembershipResponse> raftMembership(long memberId) {
        return membership.answer(memberId);
    }

    public CompletionStage<PromotionCheckResponse> checkPromotion(long learnerId) {
        return promotionCheck
                .check(learnerId)
                .thenApply(
                        verdict -> PromotionCheckResponse.newBuilder().setVerdict(verdict).build());
    }
}
