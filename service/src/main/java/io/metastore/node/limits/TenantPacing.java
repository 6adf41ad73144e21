package io.metastore.node.limits;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.UpgradeStatusRequest;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DowngradeRequest;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.BeginTenantRestoreRequest;
import io.metastore.api.tenant.FinishTenantRestoreRequest;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.engine.Engine;
import io.metastore.engine.LongScanException;
import io.metastore.engine.Snapshot;
import io.metastore.mvcc.hash.StoreHasher;
import io.metastore.node.access.Caller;
import io.metastore.node.access.Pacing;
import io.metastore.node.access.RequestKind;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.TaskScheduler;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.stream.Stream;

/**
 * The rates of one tenant at this member. A request above a rate waits, because etcd's clients do
 * not repeat a write. Only one that would wait too long is refused. Any thread.
 */
public final class TenantPacing implements Pacing {
    /** Below the time after which clients usually give up. */
    static final long WAIT_MILLIS_MAX = 3000;

    /** Ranges may cover this many keys for each write that the tenant may make. */
    static final int KEYS_PER_WRITE_RATE = 10;

    /** So many keys are counted on the event loop. */
    private static final int BRIEF_KEYS_MAX = 256;

    /** A control plane lists all it has when it starts, and a large deletion is rare. */
    static final int LARGE_BURST_SECONDS = 4;

    /**
     * The interfaces do not offer these to a tenant. Should one do so by mistake, its root is still
     * no administrator.
     */
    private static final Set<Class<? extends Message>> OF_CLUSTER =
            Set.of(
                    MemberAddRequest.class,
                    MemberRemoveRequest.class,
                    MemberUpdateRequest.class,
                    MemberPromoteRequest.class,
                    MoveLeaderRequest.class,
                    DowngradeRequest.class,
                    FinishUpgradeRequest.class,
                    UpgradeStatusRequest.class,
                    ReloadSettingsRequest.class,
                    CheckOverridesRequest.class,
                    LogLevelRequest.class,
                    AddTenantRequest.class,
                    GetTenantRequest.class,
                    ListTenantsRequest.class,
                    SetTenantRequest.class,
                    RemoveTenantRequest.class,
                    BeginTenantRestoreRequest.class,
                    FinishTenantRestoreRequest.class,
                    PlaceTenantRequest.class,
                    ListRepeatableWritesRequest.class);

    private static final Set<Class<? extends Message>> OF_ADMINISTRATOR =
            Set.of(ChangeModeRequest.class, ImportRequest.class);

    private final Supplier<TenantLimits> limits;
    private final Engine engine;
    private final Executor workers;
    private final TaskScheduler timer;
    private final TokenBucket writes;
    private final TokenBucket writtenBytes;
    private final TokenBucket coveredKeys;
    private final TokenBucket reads;
    private final TokenBucket readBytes;

    /** Apart from the others, so that a busy tenant loses no lease. */
    private final TokenBucket keepAlives;

    /** For what reads all data. Its debt does not hold up other reads. */
    private final TokenBucket wholeReads;

    private final TokenBucket compactions;
    private final TenantCounts counts;

    public TenantPacing(
            Supplier<TenantLimits> limits,
            Engine engine,
            TenantCounts counts,
            TenantThreads threads,
            NodeEnvironment environment) {
        this.limits = limits;
        this.engine = engine;
        this.counts = counts;
        workers = threads.workers();
        timer = environment.timer();
        LongSupplier clock = environment.nanoTime();
        writes = new TokenBucket(1, clock);
        writtenBytes = new TokenBucket(1, clock);
        coveredKeys = new TokenBucket(LARGE_BURST_SECONDS, clock);
        reads = new TokenBucket(1, clock);
        readBytes = threads.readBytes();
        compactions = new TokenBucket(LARGE_BURST_SECONDS, clock);
        keepAlives = new TokenBucket(1, clock);
        wholeReads = new TokenBucket(LARGE_BURST_SECONDS, clock);
    }

    /** Other limits hold from now on. */
    public void limitsChanged() {
        Stream.of(
                        writes,
                        writtenBytes,
                        coveredKeys,
                        reads,
                        readBytes,
                        keepAlives,
                        wholeReads,
                        compactions)
                .forEach(TokenBucket::forgive);
    }

    @Override
    public <T> CompletionStage<T> run(
            Message request,
            RequestKind kind,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        if (OF_CLUSTER.contains(request.getClass())
                || (!caller.hasEntered() && OF_ADMINISTRATOR.contains(request.getClass()))) {
            throw EtcdError.NOT_FOR_TENANTS.exception();
        }
        CompletionStage<T> result = pace(request, kind, caller, operation);
        if (caller.hasEntered()) {
            return result;
        }
        counts.requests.incrementAndGet();
        return result.whenComplete((response, failure) -> counts.requests.decrementAndGet());
    }

    private <T> CompletionStage<T> pace(
            Message request,
            RequestKind kind,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        TenantLimits now = limits.get();
        if (request instanceof CompactionRequest && !caller.hasEntered()) {
            counts.writes.increment();
            return paced(
                    compactions,
                    Math.min(engine.sizeBytes(), StoreHasher.COMPACTION_BYTES_MAX),
                    now.getReadBytesPerSecond(),
                    caller,
                    () -> write(request, now, caller, operation));
        }
        // Even a list of alarms goes through the log.
        if (kind == RequestKind.WRITE || request instanceof AlarmRequest) {
            counts.writes.increment();
            return write(request, now, caller, operation);
        }
        counts.reads.increment();
        if (caller.hasEntered()) {
            // A flood of the tenant must not hold up its backup.
            return operation.get();
        }
        if (request instanceof LeaseKeepAliveRequest) {
            return paced(keepAlives, 1, now.getReadsPerSecond(), caller, operation);
        }
        if (request instanceof SnapshotRequest
                || request instanceof HashKVRequest
                || request instanceof HashRequest) {
            return paced(
                    wholeReads, engine.sizeBytes(), now.getReadBytesPerSecond(), caller, operation);
        }
        long waitNanos =
                admitted(
                        Math.max(reads.waitNanos(), readBytes.waitNanos()), EtcdError.TENANT_READS);
        reads.take(1, now.getReadsPerSecond());
        return charged(after(waitNanos, caller, operation), now);
    }

    @Override
    public void chargeRead(Caller caller, long bytes) {
        if (!caller.hasEntered()) {
            readBytes.take(bytes, limits.get().getReadBytesPerSecond());
        }
    }

    private <T> CompletionStage<T> paced(
            TokenBucket bucket,
            long tokens,
            long perSecond,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        long waitNanos = admitted(bucket.waitNanos(), EtcdError.TENANT_READS);
        bucket.take(tokens, perSecond);
        return after(waitNanos, caller, operation);
    }

    private <T> CompletionStage<T> write(
            Message request,
            TenantLimits now,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        var covered = new CoveredKeys(request);
        long waitNanos = Math.max(writes.waitNanos(), writtenBytes.waitNanos());
        if (covered.hasRanges()) {
            waitNanos = Math.max(waitNanos, coveredKeys.waitNanos());
        }
        waitNanos = admitted(waitNanos, EtcdError.TENANT_WRITES);
        writes.take(covered.changes(), now.getWritesPerSecond());
        writtenBytes.take(request.getSerializedSize(), now.getWriteBytesPerSecond());
        return charged(
                after(
                        waitNanos,
                        caller,
                        covered.hasRanges()
                                ? () -> ranged(covered, now, caller, operation)
                                : operation),
                now);
    }

    /**
     * Many such writes may have been admitted before the first was counted, so each waits again.
     */
    private <T> CompletionStage<T> ranged(
            CoveredKeys covered,
            TenantLimits now,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        return count(covered, now.getKeysPerWrite() + 1, caller)
                .thenCompose(
                        keys -> {
                            if (keys > now.getKeysPerWrite()) {
                                counts.refusals.increment();
                                throw EtcdError.TENANT_KEYS_PER_WRITE.exception();
                            }
                            long waitNanos =
                                    admitted(coveredKeys.waitNanos(), EtcdError.TENANT_WRITES);
                            coveredKeys.take(keys, KEYS_PER_WRITE_RATE * now.getWritesPerSecond());
                            return after(waitNanos, caller, operation);
                        });
    }

    private CompletionStage<Long> count(CoveredKeys covered, long max, Caller caller) {
        try (Snapshot state = engine.briefSnapshot()) {
            long keys = covered.count(state, state.countsWithoutScan() ? max : BRIEF_KEYS_MAX);
            if (keys < BRIEF_KEYS_MAX || state.countsWithoutScan()) {
                return CompletableFuture.completedFuture(keys);
            }
        } catch (LongScanException manyDeleted) {
            // A worker counts them.
        }
        return CompletableFuture.supplyAsync(
                        () -> {
                            try (Snapshot state = engine.snapshot()) {
                                return covered.count(state, max);
                            }
                        },
                        workers)
                .whenCompleteAsync((keys, failure) -> {}, caller.executor());
    }

    private <T> CompletionStage<T> charged(CompletionStage<T> result, TenantLimits now) {
        return result.thenApply(
                response -> {
                    if (response instanceof Message message) {
                        readBytes.take(message.getSerializedSize(), now.getReadBytesPerSecond());
                    }
                    return response;
                });
    }

    private long admitted(long waitNanos, EtcdError refusal) {
        if (waitNanos > TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX)) {
            counts.refusals.increment();
            throw refusal.exception();
        }
        return waitNanos;
    }

    private <T> CompletionStage<T> after(
            long waitNanos, Caller caller, Supplier<CompletionStage<T>> operation) {
        long millis = TimeUnit.NANOSECONDS.toMillis(waitNanos);
        if (millis == 0) {
            return operation.get();
        }
        counts.delays.increment();
        var due = new CompletableFuture<Void>();
        timer.after(millis, () -> due.complete(null));
        return due.thenComposeAsync(now -> operation.get(), caller.executor());
    }
}
