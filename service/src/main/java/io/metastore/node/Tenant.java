package io.metastore.node;

import io.metastore.api.TenantPhase;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantLoad;
import io.metastore.api.tenant.TenantPlace;
import io.metastore.apply.Applier;
import io.metastore.apply.retries.RetryTable;
import io.metastore.auth.AuthStore;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Snapshot;
import io.metastore.lease.LeaseRows;
import io.metastore.level.Level;
import io.metastore.metrics.Buckets;
import io.metastore.metrics.Meters;
import io.metastore.mvcc.HistoryReader;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Callers;
import io.metastore.node.access.LeaseLookup;
import io.metastore.node.access.MemberGate;
import io.metastore.node.admission.Alarms;
import io.metastore.node.admission.Allowances;
import io.metastore.node.admission.SpaceGuards;
import io.metastore.node.auth.Authentication;
import io.metastore.node.browse.BrowseService;
import io.metastore.node.browse.Restorer;
import io.metastore.node.browse.StateReader;
import io.metastore.node.browse.TimeService;
import io.metastore.node.history.HistoryService;
import io.metastore.node.index.IndexService;
import io.metastore.node.index.Indexes;
import io.metastore.node.kv.KvReader;
import io.metastore.node.kv.KvService;
import io.metastore.node.kv.KvWriter;
import io.metastore.node.kv.MessageMemory;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.kv.ResponseBuilder;
import io.metastore.node.kv.WatchPages;
import io.metastore.node.lease.LeaseExpirer;
import io.metastore.node.lease.LeaseGrants;
import io.metastore.node.lease.LeasePages;
import io.metastore.node.lease.LeaseReader;
import io.metastore.node.lease.LeaseService;
import io.metastore.node.limits.TenantCounts;
import io.metastore.node.limits.TenantPacing;
import io.metastore.node.lock.ElectionService;
import io.metastore.node.lock.LockEnvironment;
import io.metastore.node.lock.LockPages;
import io.metastore.node.lock.LockService;
import io.metastore.node.lock.Waiters;
import io.metastore.node.maintenance.Compaction;
import io.metastore.node.maintenance.CompactionService;
import io.metastore.node.maintenance.Defragmentation;
import io.metastore.node.maintenance.HashService;
import io.metastore.node.maintenance.Maintenance;
import io.metastore.node.maintenance.QuotaWarning;
import io.metastore.node.maintenance.RevisionTimes;
import io.metastore.node.replication.Headers;
import io.metastore.node.replication.LinearizableReads;
import io.metastore.node.replication.Proposer;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.TaskScheduler;
import io.metastore.node.standby.StandbyService;
import io.metastore.node.standby.StandbyStatus;
import io.metastore.node.state.Stores;
import io.metastore.node.top.SpaceService;
import io.metastore.tenant.PlaceRules;
import io.metastore.turns.Budget;
import io.metastore.watch.WatchEnvironment;
import io.metastore.watch.WatchHub;
import io.metastore.watch.WatchQuota;
import java.util.SplittableRandom;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.function.IntSupplier;
import java.util.function.LongConsumer;
import java.util.function.Supplier;

/**
 * One tenant: its keys, leases, watchers, users and quota, and the services over them. All that
 * tenants share belongs to the {@link Node}. Each service exists once, because some of them count
 * and limit requests. Any thread.
 */
public final class Tenant {
    /**
     * How often the leader looks for expired leases, the watch hub for due reports, and indexes for
     * changes.
     */
    static final long LEASE_TICK_MILLIS = 250;

    private static final int IMPORT_BYTES_MIN = 64 << 10;

    final MemberGate gate;
    final Headers headers;
    final Stores stores;
    final Applier applier;
    final TenantScope scope;

    volatile long changedIndex;

    private final Node node;
    private final NodeSettings settings;
    private final NodeEnvironment environment;

    private final Proposer proposer;
    private final LinearizableReads reads;
    private final SpaceGuards guards;
    private final WatchHub watches;
    private final Waiters lockWaiters;
    private final Authentication authentication;
    private final Maintenance maintenance;
    private final LeaseExpirer expirer;
    private final Callers callers;
    private final KvService kv;
    private final RepeatableWrites repeatableWrites;
    private final Indexes indexes;
    private final IndexService indexService;
    private final BrowseService browsing;
    private final TimeService times;
    private final SpaceService space;
    private final LeaseService leases;
    private final LeasePages leasePages;
    private final LockService locks;
    private final ElectionService elections;
    private final LockPages lockPages;
    private final CompactionService compactions;
    private final StandbyService standby;
    private final MemberServices member;

    Tenant(Node node, Stores stores, TenantScope scope) {
        this.node = node;
        this.stores = stores;
        this.scope = scope;
        settings = node.settings;
        environment = scope.environment;
        proposer = new Allowances(scope.proposer, stores, node.allowances());
        Replication log = node.replication;
        reads = log.reads();
        headers =
                new Headers(
                        clusterId(),
                        settings.identity().memberId(),
                        log.leadership(),
                        stores.keys()::revision,
                        this::generation);
        gate = scope.gate;
        TaskScheduler timer = environment.timer();
        var alarms = new Alarms(stores.alarms(), proposer, timer, settings.identity().memberId());
        guards = scope.guards.apply(alarms);
        IntSupplier waitersMax = settings.count("max-lock-waiters");
        lockWaiters = new Waiters(() -> Math.max(1, waitersMax.getAsInt() / scope.shares));
        watches = createWatchHub();
        applier = new Applier(stores.state(), headers, watches::isPrevKvWanted);
        stores.auth().onChange(watches::permissionsChanged);
        authentication =
                new Authentication(
                        settings.auth(),
                        stores.auth(),
                        reads,
                        proposer,
                        headers,
                        environment,
                        isDefault() ? "" : Long.toHexString(clusterId()));
        maintenance = createMaintenance();
        expirer =
                new LeaseExpirer(
                        stores.leases(),
                        log.leaseClock(),
                        this::isLedFromHere,
                        proposer,
                        environment.timer());

        var pages = new ResponseBuilder(messages(), environment.executors().browsing());
        var reader = new StateReader(stores.keys(), reads, pages, node.guard);
        callers = createCallers();
        kv = createKv();
        repeatableWrites = new RepeatableWrites(kv, reads, stores.engine(), headers);
        indexes = createIndexes();
        indexService = new IndexService(indexes, proposer, reads, settings.count("max-indexes"));
        HistoryReader history = stores.keys().history();
        browsing =
                new BrowseService(
                        reader, history, new Restorer(kv), indexes, environment.nanoTime());
        times = new TimeService(reader, node.stores.level(), environment.wallMillis());
        space = new SpaceService(stores.keys(), node.guard, environment);
        leases = createLeases();
        leasePages = new LeasePages(reader, stores.engine(), log.leaseClock());
        var queues = new LockEnvironment(kv, leases, watches, lockWaiters, environment.timer());
        locks = new LockService(queues);
        elections = new ElectionService(queues);
        lockPages = new LockPages(reader, stores.engine());
        compactions = maintenance.compaction().service(guards.admission(), proposer);
        standby = createStandby();
        member = MemberServices.of(node, this, environment);
    }

    /** In a standby, the primary decides when leases end and what is compacted. */
    private boolean isLedFromHere() {
        return node.leadership().isSelf()
                && stores.standby().committed().getMode() == Mode.PRIMARY
                && phase() != TenantPhase.LEAVING;
    }

    /** Below level 8, some members would not count it, and their terms would seem old. */
    private long generation() {
        return node.stores.level().isAtLeast(Level.LEDGER) ? record().getGeneration() : 0;
    }

    public TenantPhase phase() {
        return PlaceRules.phase(record(), stores.standby().committed());
    }

    /** Until a move ends, its copy must be told from the source, which has the same cluster ID. */
    private long siteId() {
        TenantPlace place = record().getPlace();
        return place == TenantPlace.COPYING || place == TenantPlace.ARRIVING
                ? settings.identity().clusterId() ^ number()
                : clusterId();
    }

    private WatchHub createWatchHub() {
        var random = new SplittableRandom(environment.randomLongs().getAsLong());
        var replays = new WatchPages(messages(), environment.executors().replays());
        var memory = node.watchMemory.part(scope.shares, () -> Long.MAX_VALUE);
        var history =
                stores.history(
                        node.guard, environment.executors().readAhead(), environment.timer());
        var quota =
                new WatchQuota(
                        node.watchers.part(
                                scope.shares, () -> scope.limit(TenantLimits::getWatchers)),
                        node.watchedKeys.part(scope.shares, () -> Long.MAX_VALUE));
        var watching =
                new WatchEnvironment(
                        history, headers, replays, random, memory, scope.watchTime, quota);
        return new WatchHub(watching, settings.watches(), stores.keys().revision());
    }

    private Maintenance createMaintenance() {
        var compaction =
                new Compaction(
                        scope.compaction,
                        stores.keys(),
                        this::isLedFromHere,
                        proposer,
                        environment);
        LongConsumer durations =
                environment
                        .meters()
                        .durations(
                                "etcd_disk_backend_defrag_duration_seconds",
                                "Duration of defragmentations.",
                                Buckets.TENTHS_OF_SECONDS);
        // A client that has its response may rely on the space that there is now.
        LongConsumer ended = durations.andThen(nanos -> guards.refreshStateSize());
        // The log belongs to all tenants.
        Supplier<CompletionStage<Void>> recoverSpace =
                isDefault()
                        ? node.spaceRecovery::recoverNow
                        : () -> CompletableFuture.completedStage(null);
        // The old snapshot may hold the room that the engine needs to rewrite its files.
        Supplier<CompletionStage<Void>> prepared =
                isDefault()
                        ? () ->
                                compaction
                                        .finished()
                                        .thenCompose(done -> node.spaceRecovery.recoverIfShort())
                        : compaction::finished;
        var thread = environment.executors().defragmentation();
        var clock = environment.nanoTime();
        return new Maintenance(
                compaction,
                new Defragmentation(stores.keys(), prepared, recoverSpace, thread, clock, ended),
                new HashService(stores.keys().hasher(), headers, node.guard, environment),
                scope.backups,
                new RevisionTimes(stores.keys()::revision, clock),
                new QuotaWarning(
                        stores.engine(),
                        guards::quotaBytes,
                        compaction::removedVersions,
                        environment));
    }

    private Callers createCallers() {
        var rules =
                new Caller.Rules(
                        gate,
                        stores.auth()::state,
                        LeaseLookup.of(stores.engine(), environment.executors().workers()),
                        reads::linearizable,
                        scope.traffic,
                        scope.pacing);
        return new Callers(rules, authentication.signIn(), scope.trail);
    }

    private KvService createKv() {
        var responses = new ResponseBuilder(messages(), environment.executors().workers());
        var reader =
                new KvReader(
                        stores.keys(),
                        responses,
                        node.guard,
                        headers,
                        node.stats(),
                        environment.timer());
        int bytesMax = settings.proposals().requestBytesMax();
        var writer = new KvWriter(stores.keys(), proposer, responses, bytesMax);
        return new KvService(reader, writer, reads, guards.admission(), settings::kvLimits);
    }

    private Indexes createIndexes() {
        Budget memory =
                node.indexMemory.part(scope.shares, () -> scope.limit(TenantLimits::getQuotaBytes));
        return new Indexes(
                stores.keys(), stores.state().indexes(), memory, node.guard, environment);
    }

    private LeaseService createLeases() {
        var workers = environment.executors().workers();
        var clock = node.replication.leaseClock();
        var reader = new LeaseReader(stores.engine(), stores.leases(), clock, headers, workers);
        var grants = new LeaseGrants(settings.leaseTtlSecondsMin(), environment.randomLongs());
        return new LeaseService(
                reader, grants, proposer, reads, guards.admission(), scope.leasesMax);
    }

    /** No later entry of the log has changed a tenant besides "default". */
    public long changedIndex() {
        return changedIndex;
    }

    private StandbyService createStandby() {
        var status =
                new StandbyStatus(
                        stores,
                        node.stores.standby(),
                        this::siteId,
                        this::importBytesMax,
                        environment.wallMillis());
        status.logTo(environment.events(), node::isRecovering);
        return new StandbyService(
                status, proposer, reads, guards.admission(), environment.randomLongs());
    }

    private int importBytesMax() {
        long perSecond =
                scope.limit(own -> TenantPacing.IMPORT_FACTOR * own.getWriteBytesPerSecond());
        return (int)
                Math.min(
                        settings.proposals().requestBytesMax(),
                        Math.max(IMPORT_BYTES_MIN, perSecond));
    }

    void measure(Meters meters) {
        stores.measure(meters);
        if (isDefault()) {
            gate.measure(meters);
            guards.measure(meters);
            standby.status().measure(meters);
            histories().measure(meters);
        }
        watches.stats().measure(meters);
        lockWaiters.measure(meters);
        authentication.measure(meters);
        maintenance.measure(meters);
        repeatableWrites.measure(meters);
        browsing.measure(meters);
        indexes.measure(meters);
        leases.measure(meters);
    }

    /** Begins the periodic work of "default". {@link Tenants} does that of the others. */
    void start() {
        TaskScheduler timer = environment.timer();
        timer.every(LEASE_TICK_MILLIS, expirer::tick);
        timer.every(LEASE_TICK_MILLIS, () -> watches.tick(timer.nanoTime()));
        timer.every(LEASE_TICK_MILLIS, indexes::tick);
        guards.start(environment.background());
        maintenance.start(environment.background());
    }

    LeaseExpirer expirer() {
        return expirer;
    }

    public boolean isDefault() {
        return scope.isDefault();
    }

    /** The record in the register; an empty one for "default". */
    public TenantRecord record() {
        return scope.record();
    }

    public String name() {
        return scope.name();
    }

    /** 0 for "default". */
    public int number() {
        return record().getNumber();
    }

    /** Not for "default". */
    public TenantLimits limits() {
        return record().getLimits();
    }

    /** Not for "default". */
    public TenantCounts counts() {
        return scope.counts;
    }

    /**
     * The requests, watchers, leases and connections that a limit has refused. Not for "default".
     */
    public long refusals() {
        return counts().refusals() + watches.stats().refusals() + leases.refusals();
    }

    /** Its load at this member. Not for "default". */
    public TenantLoad load() {
        boolean backedUp = member.backupReports().isReady();
        return counts().load()
                .setWatchers(watches.stats().watchers())
                .setBackedUp(backedUp)
                .build();
    }

    /** The ID in the headers of its responses. */
    public long clusterId() {
        return settings.identity().clusterId() ^ record().getIdSeed();
    }

    /** Whether its clients must sign in. */
    public boolean hasAuthentication() {
        return stores.auth().state().isEnabled();
    }

    /** The memory for its requests and responses. */
    public MessageMemory messages() {
        return scope.messages;
    }

    /** What it sees of the members. */
    public MemberServices member() {
        return member;
    }

    public long revision() {
        return stores.keys().revision();
    }

    /** -1 if nothing has been compacted. */
    public long compactRevision() {
        return stores.keys().compactRevision();
    }

    public long keyCount() {
        return stores.keyCount();
    }

    /** The number of leases that have not expired. */
    public int leaseCount() {
        return stores.leases().count();
    }

    /** The quota, the alarms, and what rejects writes that do not fit. */
    public SpaceGuards guards() {
        return guards;
    }

    public Authentication authentication() {
        return authentication;
    }

    /** The requests that wait for a lock or an election. */
    public Waiters lockWaiters() {
        return lockWaiters;
    }

    public WatchHub watches() {
        return watches;
    }

    public Maintenance maintenance() {
        return maintenance;
    }

    /** Creates the caller of each request. */
    public Callers callers() {
        return callers;
    }

    public KvService kv() {
        return kv;
    }

    /** A page of the writes that it remembers for {@link #repeatableWrites}. Blocks. */
    public ListRepeatableWritesResponse rememberedWrites(long from) {
        try (Snapshot state = stores.engine().snapshot()) {
            var page = RetryTable.page(state, from, LeaseRows.clock(state));
            return page.getMore() ? page : AuthStore.withTokens(page, state);
        }
    }

    /** Writes that clients may send again. */
    public RepeatableWrites repeatableWrites() {
        return repeatableWrites;
    }

    public BrowseService browsing() {
        return browsing;
    }

    public Indexes indexes() {
        return indexes;
    }

    public IndexService indexService() {
        return indexService;
    }

    /** When revisions were made. */
    public TimeService times() {
        return times;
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

    public StandbyService standby() {
        return standby;
    }

    /** Which history its data belongs to. */
    public HistoryService histories() {
        return new HistoryService(node.consensus, reads, stores, () -> record().getIdSeed());
    }
}
