package io.metastore.node;

import io.metastore.node.access.AuditTrail;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Callers;
import io.metastore.node.access.LeaseLookup;
import io.metastore.node.admission.Admission;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.Restorer;
import io.metastore.node.browse.StateReader;
import io.metastore.node.browse.TimeService;
import io.metastore.node.kv.KvReader;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.KvWriter;
import io.metastore.node.kv.LargeResponseWarning;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.kv.ResponseBuilder;
import io.metastore.node.lease.LeaseGrants;
import io.metastore.node.lease.LeasePages;
import io.metastore.node.lease.LeaseReader;
import io.metastore.node.lease.LeaseService;
import io.metastore.node.lock.ElectionService;
import io.metastore.node.lock.LockEnvironment;
import io.metastore.node.lock.LockPages;
import io.metastore.node.lock.LockService;
import io.metastore.node.maintenance.BackupReports;
import io.metastore.node.maintenance.CompactionService;
import io.metastore.node.maintenance.MaintenanceEvents;
import io.metastore.node.maintenance.MaintenanceService;
import io.metastore.node.maintenance.RecentActivity;
import io.metastore.node.membership.ClusterService;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.remote.RemoteMembers;
import io.metastore.node.standby.StandbyService;
import io.metastore.node.standby.StandbyStatus;
import io.metastore.node.state.Stores;
import io.metastore.node.top.SpaceService;
import io.metastore.node.top.TopService;
import io.metastore.node.traffic.Traffic;
import io.metastore.node.upgrade.UpgradeService;

/**
 * What a node does for its clients. Each service exists once, because some of them count and limit
 * requests. Any thread.
 */
public final class NodeServices {
    private final Traffic traffic = new Traffic();
    private final Callers callers;
    private final KvService kv;
    private final RepeatableWrites repeatableWrites;
    private final BrowseService browsing;
    private final TimeService times;
    private final TopService top;
    private final SpaceService space;
    private final LeaseService leases;
    private final LeasePages leasePages;
    private final LockService locks;
    private final ElectionService elections;
    private final LockPages lockPages;
    private final CompactionService compactions;
    private final ClusterService cluster;
    private final MaintenanceService maintenance;
    private final RecentActivity recent;
    private final BackupReports backupReports;
    private final RemoteMembers remoteMembers;
    private final UpgradeService upgrades;
    private final StandbyService standby;

    NodeServices(Node node) {
        Replication log = node.replication;
        Admission admission = node.space().admission();
        StateReader reader = stateReader(node);
        callers = callers(node, traffic);
        kv = kv(node);
        repeatableWrites =
                new RepeatableWrites(kv, log.reads(), node.stores.engine(), log.headers());
        browsing =
                new BrowseService(
                        reader,
                        node.stores.keys().history(),
                        new Restorer(kv),
                        node.environment.nanoTime());
        times = new TimeService(reader, node.stores.level(), node.environment.wallMillis());
        top = top(node, traffic);
        space = new SpaceService(node.stores.keys(), node.guard, node.environment);
        leases = leases(node);
        leasePages = new LeasePages(reader, node.stores.engine(), log.leaseClock());
        LockEnvironment queues =
                new LockEnvironment(
                        kv, leases, node.watches(), node.lockWaiters(), node.environment.timer());
        locks = new LockService(queues);
        elections = new ElectionService(queues);
        lockPages = new LockPages(reader, node.stores.engine());
        compactions = node.maintenance().compaction().service(admission, log.proposals());
        cluster = node.membership().service(log.proposals(), log.reads(), log.headers());
        maintenance =
                new MaintenanceService(
                        node.space(),
                        node.consensus,
                        log.leadership(),
                        node.cluster(),
                        node.health(),
                        log.headers());
        recent = recent(node);
        backupReports = backupReports(node);
        remoteMembers =
                new RemoteMembers(
                        log.leadership(),
                        new PeerRequestSender(node.consensus),
                        node.settings.proposals().timeoutMillis());
        upgrades =
                new UpgradeService(
                        node.identity(),
                        node.cluster(),
                        node.stores.level(),
                        node.consensus,
                        log.proposals());
        standby = standby(node);
        upgrades.tellRepairObstacle(node.repair()::refusal);
    }

    private static StandbyService standby(Node node) {
        Replication log = node.replication;
        var status =
                new StandbyStatus(
                        node.stores,
                        node.identity().clusterId(),
                        node.settings.proposals().requestBytesMax(),
                        node.environment.wallMillis());
        status.logTo(node.environment.events(), node.gate::isRecovering);
        return new StandbyService(
                status,
                log.proposals(),
                log.reads(),
                node.space().admission(),
                node.environment.randomLongs());
    }

    private static Callers callers(Node node, Traffic traffic) {
        Stores stores = node.stores;
        Caller.Rules rules =
                new Caller.Rules(
                        node.gate,
                        stores.auth()::state,
                        LeaseLookup.of(stores.engine(), node.environment.executors().workers()),
                        node.replication.reads()::linearizable,
                        traffic);
        return new Callers(
                rules,
                node.authentication().signIn(),
                new AuditTrail(
                        node.environment.events().auditLog(), node.environment.wallMillis()));
    }

    private static TopService top(Node node, Traffic traffic) {
        var peers = new PeerRequestSender(node.consensus);
        return new TopService(
                traffic,
                node.cluster(),
                peers,
                () -> node.leadership().leader().memberId(),
                new TopService.Timers(node.environment.timer(), node.environment.watchdog()));
    }

    private static BackupReports backupReports(Node node) {
        var peers = new PeerRequestSender(node.consensus);
        return new BackupReports(node.cluster(), peers, node.environment.nanoTime());
    }

    private static KvService kv(Node node) {
        Replication log = node.replication;
        ResponseBuilder responses =
                new ResponseBuilder(node.messages(), node.environment.executors().workers());
        return new KvService(
                new KvReader(
                        node.stores.keys(), responses, node.guard, log.headers(), node.stats()),
                new KvWriter(
                        node.stores.keys(),
                        log.proposals(),
                        responses,
                        node.settings.proposals().requestBytesMax(),
                        new LargeResponseWarning(node.environment)),
                log.reads(),
                node.space().admission(),
                node.settings.kvLimits());
    }

    private static StateReader stateReader(Node node) {
        ResponseBuilder responses =
                new ResponseBuilder(node.messages(), node.environment.executors().browsing());
        return new StateReader(node.stores.keys(), node.replication.reads(), responses, node.guard);
    }

    private static RecentActivity recent(Node node) {
        var events =
                new MaintenanceEvents(
                        node.environment.events().timeline(),
                        node.identity(),
                        node.gate::isRecovering,
                        node.stores.keys()::compactRevision,
                        node.maintenance());
        return new RecentActivity(events, node.environment.background());
    }

    private static LeaseService leases(Node node) {
        Replication log = node.replication;
        var service =
                new LeaseService(
                        new LeaseReader(
                                node.stores.engine(),
                                node.stores.leases(),
                                log.leaseClock(),
                                log.headers(),
                                node.environment.executors().workers()),
                        new LeaseGrants(
                                node.settings.leaseTtlSecondsMin(), node.environment.randomLongs()),
                        log.proposals(),
                        log.reads(),
                        node.space().admission());
        service.setMax(node.settings.requests().leasesMax());
        return service;
    }

    /** Creates the caller of each request. */
    public Callers callers() {
        return callers;
    }

    public KvService kv() {
        return kv;
    }

    /** Writes that clients may send again. */
    public RepeatableWrites repeatableWrites() {
        return repeatableWrites;
    }

    public BrowseService browsing() {
        return browsing;
    }

    /** When revisions were made. */
    public TimeService times() {
        return times;
    }

    /** Who causes the load of the cluster. */
    public TopService top() {
        return top;
    }

    /** What continuous backups can restore. */
    public BackupReports backupReports() {
        return backupReports;
    }

    /** Which prefixes take the most space. */
    public SpaceService space() {
        return space;
    }

    public LeaseService leases() {
        return leases;
    }

    /** Lists leases by pages. */
    public LeasePages leasePages() {
        return leasePages;
    }

    public LockService locks() {
        return locks;
    }

    public ElectionService elections() {
        return elections;
    }

    /** Lists locks and elections by pages. */
    public LockPages lockPages() {
        return lockPages;
    }

    public CompactionService compactions() {
        return compactions;
    }

    public ClusterService cluster() {
        return cluster;
    }

    public MaintenanceService maintenance() {
        return maintenance;
    }

    public StandbyService standby() {
        return standby;
    }

    /** What this member has done in the last hour. */
    public RecentActivity recent() {
        return recent;
    }

    public UpgradeService upgrades() {
        return upgrades;
    }

    /** The other members, for clients that reach only this one. */
    public RemoteMembers remoteMembers() {
        return remoteMembers;
    }
}
