package io.metastore.cli.bench.load;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.cli.bench.run.Attempt;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.tool.connection.Connection;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Acquires a lock and releases it immediately:
 *
 * <ol>
 *   <li>create a key with the lock's prefix and the lease, unless it exists;
 *   <li>if it is the oldest key with that prefix, the client holds the lock;
 *   <li>otherwise wait until the next older key is deleted, and check again;
 *   <li>after waiting, check that the key still exists, because the lease may have expired;
 *   <li>delete the key.
 * </ol>
 *
 * <p>Each client waits for a different key, so a release wakes up only one of them. After a
 * failure, the next attempt continues with the same key and therefore keeps its place in the queue.
 */
final class LockClient implements Operation {
    private final KVGrpc.KVStub kv;
    private final LockKey place;
    private final LockSeries series;
    private final LongSupplier nanoTime;
    private final DeletionWatch deletions;

    LockClient(Connection connection, LockKey place, LockSeries series, LongSupplier nanoTime) {
        this.kv = KVGrpc.newStub(connection.channel());
        this.place = place;
        this.series = series;
        this.nanoTime = nanoTime;
        this.deletions = new DeletionWatch(connection);
    }

    @Override
    public void start(Attempt attempt) {
        kv.txn(place.queue(), answer(attempt, answer -> queued(attempt, answer)));
    }

    private void queued(Attempt attempt, TxnResponse answer) {
        RangeResponse holder = answer.getResponses(1).getResponseRange();
        long revision =
                answer.getSucceeded()
                        ? answer.getHeader().getRevision()
                        : answer.getResponses(0).getResponseRange().getKvs(0).getCreateRevision();
        if (holder.getKvs(0).getCreateRevision() == revision) {
            release(attempt);
        } else {
            look(attempt, revision);
        }
    }

    private void look(Attempt attempt, long revision) {
        StreamObserver<RangeResponse> answer =
                answer(
                        attempt,
                        found -> {
                            if (found.getKvsCount() == 0) {
                                confirm(attempt);
                            } else {
                                ByteString key = found.getKvs(0).getKey();
                                long next = found.getHeader().getRevision() + 1;
                                await(attempt, key, next, revision);
                            }
                        });
        kv.range(place.predecessor(revision), answer);
    }

    private void await(Attempt attempt, ByteString key, long next, long revision) {
        deletions.await(
                key,
                next,
                () -> look(attempt, revision),
                failure -> attempt.failed(series.lock(), failure));
    }

    private void confirm(Attempt attempt) {
        StreamObserver<RangeResponse> answer =
                answer(
                        attempt,
                        found -> {
                            if (found.getKvsCount() == 0) {
                                Status expired =
                                        Status.NOT_FOUND.withDescription("the lease has expired");
                                attempt.failed(series.lock(), expired.asRuntimeException());
                            } else {
                                release(attempt);
                            }
                        });
        kv.range(place.self(), answer);
    }

    private void release(Attempt attempt) {
        series.lock().recordSince(attempt.dueNanos());
        long held = nanoTime.getAsLong();
        kv.deleteRange(
                place.leave(),
                new UnaryAnswer<DeleteRangeResponse>(
                        unused -> attempt.succeeded(series.unlock(), held),
                        failure -> attempt.failed(series.unlock(), failure)));
    }

    private <T> UnaryAnswer<T> answer(Attempt attempt, Consumer<T> next) {
        return new UnaryAnswer<>(next, failure -> attempt.failed(series.lock(), failure));
    }

    void close() {
        deletions.close();
    }
}
