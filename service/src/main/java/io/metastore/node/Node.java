package io.metastore.node;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.api.etcdserverpb.AlarmType;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.engine.StateStorage;
import io.metastore.jdk.Background;
import io.metastore.level.Level;
import io.metastore.member.Identity;
import io.metastore.metrics.Meters;
import io.metastore.node.access.UnavailableException;
import io.metastore.node.admission.Alarms;
import io.metastore.node.admission.Allowances;
import io.metastore.node.admission.HeapShares;
import io.metastore.node.disk.Ballast;
import io.metastore.node.disk.DirectoryFigures;
import io.metastore.node.disk.SpaceRecovery;
import io.metastore.node.health.MemberHealth;
import io.metastore.node.history.HistorySurvey;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.MemberPublisher;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.membership.OwnAddress;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.remote.RemoteRequests;
import io.metastore.node.repair.AutoRepair;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.Proposals;
import io.metastore.node.runtime.CorruptionGuard;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.NodeStats;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.state.ApplyMeter;
import io.metastore.node.state.EntryApplier;
import io.metastore.node.state.Replica;
import io.metastore.node.state.RoleTracker;
import io.metastore.node.state.StateSnapshots;
import io.metastore.node.state.Stores;
import io.metastore.node.traffic.Traffic;
import io.metastore.peer.ProgressResponse;
import io.metastore.raft.Consensus;
import io.metastore.raft.ConsensusStatus;
import io.metastore.turns.Budget;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.function.LongSupplier;
import java.util.function.ToLongFunction;

/**
 * One member: the log, its part in the cluster, and the {@linkplain Tenant tenants} that the log
 * drives. It has no logic of its own; it creates the parts, starts and stops them.
 */
public final class Node implements AutoCloseable {
    /** How often proposals are retried or given up, and waiting messages are admitted. */
    static final long REQUEST_TICK_MILLIS = 100;

    /** How often the files of the data directory are counted. */
    private static final long DIRECTORY_TICK_MILLIS = 10_000;

    final NodeSettings settings;
    final NodeEnvironment environment;
    final Consensus consensus;
    final CorruptionGuard guard;
    final Stores stores;
    final Replication replication;

    final ApplyMeter meter;
    final SpaceRecovery spaceRecovery;
    final StateSnapshots snapshots;
    final HistorySurvey histories;
    final Traffic traffic = new Traffic();
    final Budget indexMemory;
    final Budget watchMemory =
            new Budget(() -> HeapShares.watchBytes(Runtime.getRuntime().maxMemory()));

    /** The part of that memory that long keys take. Events that wait keep no watcher out. */
    final Budget watchedKeys = new Budget(watchMemory::limitBytes);

    /** Counts the watchers of all tenants, not bytes. */
    final Budget watchers = new Budget(() -> tenant().watches().limits().watchersMax());

    private final NodeStats stats;

    private final MessageMemory messages;

    private final ClusterView cluster;
    private final MembershipController membership;
    private final MemberPublisher publisher;
    private final DirectoryFigures directories;
    private final Tenant tenant;
    private final Tenants tenants;
    private final DataChecks checks;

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
        meter =
                new ApplyMeter(
                        stats,
                        environment,
                        () -> settings.values().millis("warning-apply-duration") * 1_000_000);
        replication = Replication.of(settings, stores, consensus, environment, stats);

        messages =
                new MessageMemory(
                        settings.space().messageBytes(),
                        settings.proposals().timeoutMillis(),
                        settings.values().millis("connection-stall-timeout"),
                        environment.nanoTime());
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
        histories =
                new HistorySurvey(
                        settings.identity(),
                        settings.consensus().forceNewCluster(),
                        cluster,
                        membership.peerHealth(),
                        consensus,
                        environment);
        directories =
                new DirectoryFigures(
                        settings.consensus().directory(),
                        settings.stateDirectory(),
                        environment.wallMillis());
        var ballast = new Ballast(settings.consensus().directory());
        spaceRecovery =
                new SpaceRecovery(replication.disk(), new MemberFiles(this), ballast, environment);
        snapshots =
                new StateSnapshots(
                        stores,
                        settings.values().whole("snapshot-count"),
                        spaceRecovery::hasRoomForSnapshot,
                        consensus,
                        stats,
                        environment);
        indexMemory =
                new Budget(
                        () ->
                                HeapShares.indexBytes(
                                        settings.values().whole("index-memory-bytes"),
                                        Runtime.getRuntime().maxMemory()));
        tenant = new Tenant(this, stores, new TenantScope(this));
        tenants = new Tenants(this);
        tenant.guards().includeTenants(tenants::countedBytes);
        // The administrator may have watchers in each.
        stores.auth()
                .onChange(
                        () -> tenants.all().forEach(other -> other.watches().permissionsChanged()));
        health().onRefusal(this::refuse);
        stores.alarms().onChange(this::alarmsChanged);
        checks = new DataChecks(this);
        services = NodeServices.of(this);
        services.upgrades().tellObstaclesOfLedger(tenants::obstaclesOfLedger);
        measure(environment.meters());
        // From then on, clients may ask for the revision of an earlier time.
        ready =
                histories
                        .passed()
                        .thenCompose(
                                done -> services.upgrades().raiseNewCluster(environment.timer()))
                        .thenRun(tenant.maintenance().revisionTimes()::sample)
                        .whenComplete(Background::reportError);
    }

    private void measure(Meters meters) {
        meters.flag(
                "etcd_server_id",
                "The ID of this member in hexadecimal.",
                () -> true,
                "server_id",
                Long.toHexString(identity().memberId()));
        meters.gauge(
                "etcd_server_proposals_committed_total",
                "The index of the last committed entry.",
                () -> consensus.status().committedIndex());
        meters.gauge(
                "etcd_server_proposals_applied_total",
                "The index of the last applied entry.",
                () -> consensus.status().appliedIndex());
        meters.counter(
                "metastore_top_rejected_total",
                "Number of measurements of traffic or space rejected because too many others ran.",
                () -> services.top().rejected() + tenant.space().rejected());

        stats.measure(meters);
        messages.measure(meters);
        meters.gauge(
                "metastore_index_memory_bytes", "Memory of all indexes.", indexMemory::usedBytes);
        meters.gauge(
                "metastore_index_memory_limit_bytes",
                "The limit of that memory.",
                indexMemory::limitBytes);
        meters.gauge(
                "metastore_watch_memory_bytes",
                "Memory for long keys of watchers, and for events that wait for clients who do not read.",
                watchMemory::usedBytes);
        meters.gauge(
                "metastore_watch_memory_limit_bytes",
                "The limit of that memory.",
                watchMemory::limitBytes);
        directories.measure(meters);
        spaceRecovery.measure(meters);
        replication.disk().measure(meters);
        leadership().measure(meters);
        proposals().measure(meters);
        membership.measure(meters);
        histories.measure(meters);
        repair().measure(meters);
        services.top().measure(meters);
        services.backupReports().measure(meters);
        services.upgrades().measure(meters);
        tenants.measure(meters);
        tenant.measure(tenants.sums.including(meters));
    }

    Allowances.Member allowances() {
        long writeBytesMax =
                Math.max(
                        messages.bytesMax() / Budget.SHARES,
                        2L * settings.proposals().requestBytesMax());
        ToLongFunction<Tenant> users = other -> other.stores.auth().state().memoryBytes();
        return new Allowances.Member(
                identity().memberId(),
                writeBytesMax,
                Runtime.getRuntime().maxMemory(),
                () -> tenant().guards(),
                () -> tenants().all().stream().mapToLong(users).sum());
    }

    boolean isRecovering() {
        return !histories.allowsServing();
    }

    private void refuse(String reason) {
        var refusal = reason.isEmpty() ? null : UnavailableException.stuck(reason);
        tenant.gate.refuseWith(refusal);
        replication.reads().refuseWith(refusal);
        if (refusal != null) {
            replication.proposals().giveUp();
        }
    }

    private void alarmsChanged(List<AlarmMember> raised) {
        cluster.alarmsChanged(raised);
        if (cluster.isCorrupt()) {
            tenant.watches().endStreams(EtcdError.UNHEALTHY);
            tenants.all().forEach(other -> other.watches().endStreams(EtcdError.UNHEALTHY));
        }
    }

    /**
     * Recovers the state from disk, joins the cluster and begins the periodic work.
     *
     * @throws io.metastore.verification.InconsistentDataException when this member's data differs
     *     from that of the others and must not be served
     */
    public void start() {
        tenants.open();
        consensus.start(replica(), peerRequestHandler());
        TaskScheduler timer = environment.timer();
        timer.every(REQUEST_TICK_MILLIS, replication.proposals()::tick);
        timer.every(REQUEST_TICK_MILLIS, messages::tick);
        tenant.start();
        tenants.start();
        Alarms alarms = tenant.guards().alarms();
        membership.start(
                publisher.published(), alarms::raised, id -> alarms.clear(id, AlarmType.CORRUPT));
        environment.background().every(DIRECTORY_TICK_MILLIS, directories::refresh);
        spaceRecovery.start();
        membership.watchDisks(replication.disk());
        membership.watchAddress(
                new OwnAddress(
                        settings.values().list("initial-advertise-peer-urls"),
                        settings.consensus().listenHost(),
                        settings.consensus().listenPort()),
                ofAddress ->
                        tenant.gate.explainRecovery(
                                histories.obstacle().isEmpty() ? ofAddress : histories.obstacle()));
        histories.start(publisher.published());
        checks.start();
        publisher.publish();
    }

    private Replica replica() {
        tenant.applier.includeTenants(tenants::applier);
        return new Replica(
                stores,
                new EntryApplier(
                                stores,
                                tenant.applier,
                                replication.proposals(),
                                tenant.watches(),
                                meter)
                        .includingTenants(tenants::applied),
                snapshots,
                new RoleTracker(
                        replication.leadership(), replication.leaseClock(), stores::clockMillis),
                new StateReactions(
                        tenant.guards(),
                        tenant.maintenance().compaction(),
                        membership,
                        tenant.expirer(),
                        tenants,
                        environment),
                environment.executors().readAhead(),
                replication.disk().reserveBytes());
    }

    private PeerRequestHandler peerRequestHandler() {
        return new PeerRequestHandler(
                this::progress,
                replication.log(),
                membership,
                this,
                new RemoteRequests(tenant.maintenance().defragmentation(), membership.transfer()),
                repair());
    }

    /** What this member says about itself to the others. */
    private ProgressResponse progress() {
        StatusResponse status = services.maintenance().status();
        return services.upgrades()
                .report()
                .mergeFrom(membership.candidacy(replication.disk().room()))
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

    /** What a service needs that is built on top of a node. */
    public record Parts(
            NodeSettings settings,
            NodeEnvironment environment,
            LinearizableReads reads,
            PeerRequestSender peers,
            LongSupplier appliedIndex) {}

    public Parts parts() {
        return new Parts(
                settings,
                environment,
                replication.reads(),
                new PeerRequestSender(consensus),
                stores.engine()::appliedIndex);
    }

    /** Whether the cluster has a level, as far as this member has applied the log. */
    public boolean isAtLeast(Level level) {
        return stores.level().isAtLeast(level);
    }

    /** The other tenants. */
    public Tenants tenants() {
        return tenants;
    }

    /** Ends the watches of all tenants, and takes no new ones. */
    public void closeWatches() {
        tenant.watches().close();
        tenants.all().forEach(other -> other.watches().close());
    }

    /** The tenant "default", with its services. */
    public Tenant tenant() {
        return tenant;
    }

    public DirectoryFigures directories() {
        return directories;
    }

    public NodeServices services() {
        return services;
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

    /** The memory that requests and responses take. */
    public MessageMemory messages() {
        return messages;
    }

    public NodeStats stats() {
        return stats;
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
        closeWatches();
        consensus.close();
        environment.executors().close();
        stores.engine().close();
    }
}
