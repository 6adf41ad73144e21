package io.metastore.cli.bench.load;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.LoadLimit;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Pacing;
import io.metastore.cli.bench.run.Phase;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.tool.Progress;
import io.metastore.cli.tool.connection.Connection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Creates all keys before a load that reads them, unless they already exist. */
public final class KeyPreloader {
    private static final int CLIENTS = 64;
    private static final long CHECK_NANOS = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long WAIT_NANOS_MAX = TimeUnit.MINUTES.toNanos(10);

    private final LoadContext loadContext;
    private final Keys keys;
    private final Values values;
    private final Progress progress;

    public KeyPreloader(LoadContext loadContext, Keys keys, Values values, Progress progress) {
        this.loadContext = loadContext;
        this.keys = keys;
        this.values = values;
        this.progress = progress;
    }

    /**
     * Returns when all keys exist.
     *
     * @throws CommandFailure if a key cannot be written
     */
    void run() {
        Connection first = loadContext.connection(0);
        try {
            // If the range contains keys of another size, the count is higher.
            if (present(first) != keys.count()) {
                writeKeys();
            }
        } catch (StatusRuntimeException e) {
            throw first.failure(e);
        }
    }

    private long present(Connection connection) {
        return KVGrpc.newBlockingStub(connection.channel())
                .withDeadlineAfter(loadContext.answerMax().toMillis(), TimeUnit.MILLISECONDS)
                .range(
                        RangeRequest.newBuilder()
                                .setKey(keys.key(0))
                                .setRangeEnd(keys.endOf(keys.count() - 1))
                                .setCountOnly(true)
                                .build())
                .getCount();
    }

    private void writeKeys() {
        var puts = KvLoad.put(loadContext, keys, new KeyOrder(keys.count(), true), values);
        List<Operation> clients = IntStream.range(0, CLIENTS).mapToObj(puts::client).toList();
        var pacing = new Pacing(0, LoadLimit.of(keys.count()), loadContext.nanoTime());
        var phase = new Phase(clients, pacing, loadContext.timer(), loadContext.nanoTime());
        phase.begin();
        try (progress) {
            while (!phase.await(CHECK_NANOS)) {
                refuseFailure(phase);
                progress.at("creating keys:", phase.startedCount(), keys.count());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new CommandFailure("interrupted while writing the keys", e);
        } finally {
            pacing.stop();
        }
        refuseFailure(phase);
    }

    private void refuseFailure(Phase phase) {
        Throwable failure = phase.lastFailure();
        if (failure != null) {
            throw loadContext
                    .connection(0)
                    .failure(Status.fromThrowable(failure).asRuntimeException());
        }
        if (loadContext.nanoTime().getAsLong() - phase.pacing().startNanos() > WAIT_NANOS_MAX) {
            throw new CommandFailure(
                    "could not write %,d keys in 10 minutes; use a smaller --key-space"
                            .formatted(keys.count()));
        }
    }
}
