package io.metastore.node.limits;

import com.google.protobuf.Message;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.mvcc.hash.StoreHasher;
import io.metastore.node.access.Caller;
import io.metastore.node.access.RateLimiter;
import io.metastore.node.access.RequestKind;
import io.metastore.node.access.RequestRow;
import io.metastore.node.access.RequestRow.Charge;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.TaskScheduler;
import java.util.ArrayList;
import java.util.List;
import java.util.OptionalLong;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.Executor;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;

/**
 * The rates of one tenant at this member. A request above a rate waits, because etcd's clients do
 * not repeat a write. Only one that would wait too long is refused. Any thread.
 */
final class TenantRateLimiter implements RateLimiter {
    /** Below the time after which clients usually give up. */
    static final long WAIT_MILLIS_MAX = 3000;

    /** A copy must catch up with a tenant that writes at its limit at three members. */
    public static final int IMPORT_FACTOR = 4;

    /** For the few requests that need no user. */
    private static final long STRANGERS_PER_SECOND = 100;

    /** A control plane lists all it has when it starts, and a large deletion is rare. */
    static final int LARGE_BURST_SECONDS = 4;

    private final Supplier<TenantLimits> limits;
    private final Engine engine;
    private final Executor workers;
    private final TaskScheduler timer;
    private final List<TokenBucket> buckets = new ArrayList<>();
    private final TokenBucket writes;
    private final TokenBucket writtenBytes;
    private final TokenBucket importedBytes;
    private final TokenBucket strangers;

    private final TokenBucket reads;
    private final TokenBucket readBytes;

    /** Apart from the others, so that a busy tenant loses no lease. */
    private final TokenBucket keepAlives;

    /** For what reads all data. Its debt does not hold up other reads. */
    private final TokenBucket wholeReads;

    private final TokenBucket compactions;
    private final TenantCounts counts;

    TenantRateLimiter(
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

        writes = bucket(1);
        writtenBytes = bucket(1);
        importedBytes = bucket(LARGE_BURST_SECONDS);
        strangers = bucket(1);
        reads = bucket(1);
        readBytes = threads.readBytes();
        buckets.add(readBytes);
        compactions = bucket(LARGE_BURST_SECONDS);
        keepAlives = bucket(1);
        wholeReads = bucket(LARGE_BURST_SECONDS);
    }

    private TokenBucket bucket(int burstSeconds) {
        var bucket = new TokenBucket(burstSeconds, timer::nanoTime);
        buckets.add(bucket);
        return bucket;
    }

    @Override
    public void limitsChanged() {
        buckets.forEach(TokenBucket::forgive);
    }

    @Override
    public <T> CompletionStage<T> run(
            Message request,
            RequestKind kind,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        RequestRow type = RequestRow.of(request);
        // The interfaces do not offer the others. Should one do so by mistake, a tenant's root is
        // still no administrator.
        if (!type.isOfTenant(false) && !caller.hasEntered()) {
            throw EtcdError.NOT_FOR_TENANTS.exception();
        }
        Charge charge =
                type.charge() == Charge.WRITE && kind != type.kind() ? Charge.READ : type.charge();
        if (caller.isStranger() && charge != Charge.NONE) {
            if (strangers.waitNanos() > 0) {
                throw EtcdError.TENANT_STRANGER.exception();
            }
            strangers.take(1, STRANGERS_PER_SECOND);
            return operation.get();
        }
        CompletionStage<T> result = pace(request, charge, caller, operation);
        if (caller.hasEntered()) {
            return result;
        }
        counts.requests.incrementAndGet();
        return result.whenComplete((response, failure) -> counts.requests.decrementAndGet());
    }

    private <T> CompletionStage<T> pace(
            Message request, Charge charge, Caller caller, Supplier<CompletionStage<T>> operation) {
        TenantLimits now = limits.get();
        boolean writing =
                switch (charge) {
                    case WRITE, COMPACTION, IMPORT -> true;
                    case NONE, READ, KEEPALIVE, WHOLE -> false;
                };
        if (charge != Charge.NONE) {
            (writing ? counts.writes : counts.reads).increment();
        }
        // A flood of the tenant must not hold up its backup.
        if (caller.hasEntered() && !writing) {
            return operation.get();
        }
        return switch (charge) {
            case NONE -> operation.get();
            case READ -> read(now, caller, operation);
            case WRITE -> write(request, now, caller, operation);
            case KEEPALIVE -> paced(keepAlives, 1, now.getReadsPerSecond(), caller, operation);
            case WHOLE ->
                    paced(
                            wholeReads,
                            engine.sizeBytes()
                                    + (request instanceof SnapshotRequest
                                            ? engine.deltas().savedBytes()
                                            : 0),
                            now.getReadBytesPerSecond(),
                            caller,
                            operation);
            case COMPACTION ->
                    caller.hasEntered()
                            ? write(request, now, caller, operation)
                            : paced(
                                    compactions,
                                    Math.min(engine.sizeBytes(), StoreHasher.COMPACTION_BYTES_MAX),
                                    now.getReadBytesPerSecond(),
                                    caller,
                                    () -> write(request, now, caller, operation));
            case IMPORT -> imported(request.getSerializedSize(), now, caller, operation);
        };
    }

    private <T> CompletionStage<T> read(
            TenantLimits now, Caller caller, Supplier<CompletionStage<T>> operation) {
        long waitNanos =
                withinWaitLimit(
                        Math.max(reads.waitNanos(), readBytes.waitNanos()), EtcdError.TENANT_READS);
        reads.take(1, now.getReadsPerSecond());
        return charged(after(waitNanos, caller, operation), now);
    }

    /**
     * Its parts come one at a time, and none is larger than the rate of a second. So none is
     * refused.
     */
    private <T> CompletionStage<T> imported(
            long bytes, TenantLimits now, Caller caller, Supplier<CompletionStage<T>> operation) {
        importedBytes.limitDebt(TimeUnit.MILLISECONDS.toNanos(WAIT_MILLIS_MAX));
        long waitNanos = importedBytes.waitNanos();
        importedBytes.take(bytes, IMPORT_FACTOR * now.getWriteBytesPerSecond());
        return after(waitNanos, caller, operation);
    }

    @Override
    public void chargeRead(Caller caller, long bytes) {
        if (!caller.hasEntered()) {
            readBytes.take(bytes, limits.get().getReadBytesPerSecond());
        }
    }

    @Override
    public <T> CompletionStage<T> continueRead(Caller caller, Supplier<CompletionStage<T>> read) {
        return after(caller.hasEntered() ? 0 : readBytes.waitNanos(), caller, read);
    }

    private <T> CompletionStage<T> paced(
            TokenBucket bucket,
            long tokens,
            long perSecond,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        long waitNanos = withinWaitLimit(bucket.waitNanos(), EtcdError.TENANT_READS);
        bucket.take(tokens, perSecond);
        return after(waitNanos, caller, operation);
    }

    private <T> CompletionStage<T> write(
            Message request,
            TenantLimits now,
            Caller caller,
            Supplier<CompletionStage<T>> operation) {
        var covered = new CoveredKeys(request);
        long dueNanos = Math.max(writes.waitNanos(), writtenBytes.waitNanos());
        long waitNanos = withinWaitLimit(dueNanos, EtcdError.TENANT_WRITES);
        writes.take(covered.changes(), now.getWritesPerSecond());
        writtenBytes.take(request.getSerializedSize(), now.getWriteBytesPerSecond());
        Supplier<CompletionStage<T>> work =
                covered.hasRanges() ? () -> ranged(covered, now, caller, operation) : operation;
        return charged(after(waitNanos, caller, work), now);
    }

    /** Time can be charged only afterwards, so this bounds how long a single write takes. */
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
                            return operation.get();
                        });
    }

    private CompletionStage<Long> count(CoveredKeys covered, long max, Caller caller) {
        OptionalLong few = covered.countBriefly(engine, max);
        if (few.isPresent()) {
            return CompletableFuture.completedFuture(few.getAsLong());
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

    private long withinWaitLimit(long waitNanos, EtcdError refusal) {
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
        counts.delayed(caller.trace(), TimeUnit.MILLISECONDS.toNanos(millis));
        return timer.pause(millis, caller.executor()).thenCompose(over -> operation.get());
    }
}
