package io.metastore.node;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.apply.Applier;
import io.metastore.engine.StateStorage;
import io.metastore.member.Identity;
import io.metastore.node.access.MemberGate;
import io.metastore.node.access.UnavailableException;
import io.metastore.node.admission.Alarms;
import io.metastore.node.admission.SpaceGuards;
import io.metastore.node.auth.Authentication;
import io.metastore.node.disk.DirectoryFigures;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.kv.WatchPages;
import io.metastore.node.lease.LeaseExpirer;
import io.metastore.node.lock.Waiters;
import io.metastore.node.maintenance.BackupService;
import io.metastore.node.maintenance.Compaction;
import io.metastore.node.maintenance.Defragmentation;
import io.metastore.node.maintenance.HashService;
import io.metastore.node.maintenance.Maintenance;
import io.metastore.node.maintenance.QuotaWarning;
import io.metastore.node.maintenance.RevisionTimes;
import io.metastore.node.membership.AutoRepair;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.MemberPublisher;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.remote.RemoteRequests;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.state.ApplyMeter;
import io.metastore.node.state.EntryApplier;
import io.metastore.node.state.Replica;
import io.metastore.node.state.RoleTracker;
import io.metastore.node.state.StateFigures;
import io.metastore.node.state.StateSnapshots;
import io.metastore.node.state.Stores;
import io.metastore.peer.ProgressResponse;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusStatus;
import io.metastore.watch.WatchEnvironment;
import io.metastore.watch.WatchHub;
import java.util.List;
import java.util.SplittableRandom;
import java.util.concurrent.CompletionStage;

/**
 * One member: its state, the log that drives it and the {@linkplain NodeServices services} over
 * both. It has no logic of its own; it creates the parts, starts and stops them.
 */
public final class Node implements AutoCloseable {
    /** How often proposals are retried or given up, and waiting messages are admitted. */
    static final long REQUEST_TICK_MILLIS = 100;

    /** How often the leader looks for expired leases, and the watch hub for due reports. */
    static final long LEASE_TICK_MILLIS = 250;

    final NodeSettings settings;
    final NodeEnvironment environment;
    final Consensus consensus;
    final CorruptionGuard guard;
    final Stores stores;
    final Replication replication;
    final MemberGate gate;
    final ApplyMeter meter;
    private final NodeStats stats;
    private final SpaceGuards space;
    private final MessageMemory messages;
    private final WatchHub watches;
    private final Waiters lockWaiters;
    private final ClusterView cluster;
    private final MembershipController membership;
    private final MemberPublisher publisher;
    private final Maintenance maintenance;
    private final DataChecks checks;
    private final Authentication authentication;
    private final NodeServices services;
    private final CompletionStage<Void> ready;

    /**
     * @param consensus the log of this member, not started yet
     */
    public Node(
            NodeSettings settings,
            StateStorage storage,
            Consensus consensus,
            NodeEnvironment environment) {
        this.settings = settings;
        this.environment = environment;
        this.consensus = consensus;
        guard = new CorruptionGuard(environment.events()::failed);
        stores = Stores.of(storage);
        stores.level().beforeEachLevel(environment.events()::levelMet);
        stats = new NodeStats(environment.nanoTime());
        meter = new ApplyMeter(stats, environment, settings.slowApplyMillis() * 1_000_000);
        replication = Replication.of(settings, stores, consensus, environment, stats);
        space = createSpaceGuards();
        messages =
                new MessageMemory(
                        settings.space().messageBytes(),
                        settings.proposals().timeoutMillis(),
                        settings.requests().stallMillisMax(),
                        environment.nanoTime());
        lockWaiters = new Waiters(settings.requests().lockWaitersMax());
        watches = createWatchHub();
        stores.auth().onChange(watches::permissionsChanged);
        cluster = new ClusterView(settings.identity(), stores.members(), settings.placement());
        membership =
                new MembershipController(
                        cluster,
                        settings.reconfiguration(),
                        consensus,
                        replication.leadership(),
                        environment);
        publisher =
                new MemberPublisher(
                        settings.identity(),
                        stores.members(),
                        replication.proposals(),
                        environment.timer(),
                        settings.consensus().forceNewCluster());
        gate =
                new MemberGate(
                        this::isRecovering,
                        cluster::isRestrictedLearner,
                        cluster::isCorrupt,
                        stores.standby()::committed);
        health().onRefusal(this::refuse);
        stores.alarms().onChange(this::alarmsChanged);
        authentication =
                new Authentication(
                        settings.auth(),
                        stores.auth(),
                        replication.reads(),
                        replication.proposals(),
                        replication.headers(),
                        environment);
        maintenance = createMaintenance();
        checks = new DataChecks(this);
        services = new NodeServices(this);
        // From then on, clients may ask for the revision of an earlier time.
        ready =
                publisher
                        .published()
                        .thenCompose(
                                done -> services.upgrades().raiseNewCluster(environment.timer()))
                        .thenRun(maintenance.revisionTimes()::sample);
    }

    private boolean isRecovering() {
        return !publisher.isPublished();
    }

    private void refuse(String reason) {
        var refusal = reason.isEmpty() ? null : UnavailableException.stuck(reason);
        gate.refuseWith(refusal);
        replication.reads().refuseWith(refusal);
        if (refusal != null) {
            replication.proposals().giveUp();
        }
    }

    private void alarmsChanged(List<AlarmMember> raised) {
        cluster.alarmsChanged(raised);
        if (cluster.isCorrupt()) {
            watches.endStreams(EtcdError.UNHEALTHY);
        }
    }

    private SpaceGuards createSpaceGuards() {
        Alarms alarms =
                new Alarms(
                        stores.alarms(),
                        replication.proposals(),
                        environment.timer(),
                        settings.identity().memberId());
        return new SpaceGuards(
                settings.space(), stores, alarms, replication.disk(), replication.leaderDisk());
    }

    private WatchHub createWatchHub() {
        var random = new SplittableRandom(environment.randomLongs().getAsLong());
        var replays = new WatchPages(messages, environment.executors().replays());
        return new WatchHub(
                new WatchEnvironment(stores.history(guard), replication.headers(), replays, random),
                settings.watches(),
                stores.keys().revision());
    }

    private Maintenance createMaintenance() {
        Compaction compaction =
                new Compaction(
                        settings.compaction(),
                        stores.keys(),
                        replication.leadsPrimary(),
                        replication.proposals(),
                        environment);
        return new Maintenance(
                compaction,
                new Defragmentation(
                        stores.keys(),
                        compaction::finished,
                        environment.executors().defragmentation(),
                        environment.nanoTime(),
                        this::defragmented),
                new HashService(stores.keys().hasher(), replication.headers(), guard, environment),
                new BackupService(
                        stores.engine(),
                        settings.requests().backupsMax(),
                        environment.executors().backups(),
                        environment.durations().snapshotNanos(),
                        environment.nanoTime()),
                new DirectoryFigures(
                        settings.consensus().directory(),
                        settings.stateDirectory(),
                        environment.wallMillis()),
                new RevisionTimes(stores.keys()::revision, environment.nanoTime()),
                new QuotaWarning(
                        stores.engine(),
                        space::quotaBytes,
                        compaction::removedVersions,
                        environment));
    }

    private void defragmented(long tookNanos) {
        environment.durations().defragmentNanos().accept(tookNanos);
        // A client that has been answered may rely on the space that there is now.
        space.refreshStateSize();
    }

    /**
     * Recovers the state from disk, joins the cluster and begins the periodic work.
     *
     * @throws io.metastore.verification.InconsistentDataException when this member's data differs
     *     from that of the others and must not be served
     */
    public void start() {
        LeaseExpirer leases =
                new LeaseExpirer(
                        stores.leases(),
                        replication.leaseClock(),
                        replication.leadsPrimary(),
                        replication.proposals(),
                        environment.timer());
        consensus.start(replica(leases), peerRequestHandler());
        TaskScheduler timer = environment.timer();
        TaskScheduler background = environment.background();
        timer.every(REQUEST_TICK_MILLIS, replication.proposals()::tick);
        timer.every(REQUEST_TICK_MILLIS, messages::tick);
        timer.every(LEASE_TICK_MILLIS, leases::tick);
        timer.every(LEASE_TICK_MILLIS, () -> watches.tick(timer.nanoTime()));
        membership.start(
                publisher.published(),
                space.alarms()::raised,
                id -> space.alarms().clear(id, AlarmType.CORRUPT));
        space.start(background);
        maintenance.start(background);
        checks.start();
        publisher.publish();
    }

    private Replica replica(LeaseExpirer leases) {
        Applier applier =
                new Applier(stores.state(), replication.headers(), watches::isPrevKvWanted);
        return new Replica(
                stores,
                new EntryApplier(stores, applier, replication.proposals(), watches, meter),
                new StateSnapshots(
                        stores, settings.snapshotEntries(), consensus, stats, environment),
                new RoleTracker(
                        replication.leadership(), replication.leaseClock(), stores.leases()),
                new StateReactions(
                        space, maintenance.compaction(), membership, leases, environment));
    }

    private PeerRequestHandler peerRequestHandler() {
        return new PeerRequestHandler(
                this::progress,
                replication.log(),
                membership,
                maintenance.hashes(),
                new RemoteRequests(maintenance.defragmentation(), membership.transfer()),
                repair(),
                services);
    }

    /** What this member says about itself to the others. */
    private ProgressResponse progress() {
        StatusResponse status = services.maintenance().status();
        return services.upgrades()
                .report()
                .mergeFrom(membership.candidacy(replication.disk().hasRoom()))
                .setCommittedIndex(status.getRaftIndex())
                .setAppliedIndex(status.getRaftAppliedIndex())
                .setVersion(status.getVersion())
                .setDataBytes(status.getDbSize())
                .setDataBytesInUse(status.getDbSizeInUse())
                .build();
    }

    /** Completes when the cluster has a leader and knows where this member serves its clients. */
    public CompletionStage<Void> ready() {
        return ready;
    }

    /** What this member does for its clients. */
    public NodeServices services() {
        return services;
    }

    /** The revision of users and roles. */
    public long authRevision() {
        return stores.auth().state().revision();
    }

    public Authentication authentication() {
        return authentication;
    }

    /** The requests that wait for a lock or an election. */
    public Waiters lockWaiters() {
        return lockWaiters;
    }

    public Identity identity() {
        return settings.identity();
    }

    /** The member list as this member has applied it. */
    public ClusterView cluster() {
        return cluster;
    }

    public MembershipController membership() {
        return membership;
    }

    public MemberHealth health() {
        return membership.ownHealth();
    }

    public AutoRepair repair() {
        return checks.repair();
    }

    public Leadership leadership() {
        return replication.leadership();
    }

    public ConsensusStatus consensusStatus() {
        return consensus.status();
    }

    public Proposals proposals() {
        return replication.proposals();
    }

    public WatchHub watches() {
        return watches;
    }

    /** The memory that requests and responses take. */
    public MessageMemory messages() {
        return messages;
    }

    public SpaceGuards space() {
        return space;
    }

    public Maintenance maintenance() {
        return maintenance;
    }

    public NodeStats stats() {
        return stats;
    }

    public StateFigures stateFigures() {
        return new StateFigures(stores.engine(), stores.keys(), stores.leases());
    }

    /** Moves leadership to another member if this one leads. Blocks, but not for long. */
    public void handOver() {
        membership.handOver(settings.consensus().electionTimeoutMillis());
    }

    /**
     * Moves leadership to another member if this one leads, rejects new requests, fails the waiting
     * ones, leaves the cluster and releases everything.
     */
    @Override
    public void close() {
        handOver();
        replication.proposals().stop();
        watches.close();
        consensus.close();
        environment.executors().close();
        stores.engine().close();
    }
}
