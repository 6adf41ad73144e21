package io.metastore.cli.etcdctl.cluster;

import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.cli.bench.load.UnaryAnswer;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.report.SeriesResult;
import io.metastore.cli.bench.run.Attempt;
import io.metastore.cli.bench.run.LoadLimit;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Pacing;
import io.metastore.cli.bench.run.Phase;
import io.metastore.cli.bench.run.TimerThread;
import io.metastore.cli.command.Client;
import io.metastore.cli.etcdctl.cluster.CheckPerfCommand.Load;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentSkipListMap;
import java.util.concurrent.atomic.AtomicLong;

/** Writes keys at a fixed rate and measures how long each write takes. */
final class WriteLoad {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[1024]);

    private final Client client;
    private final ByteString prefix;
    private final Load load;
    private final Duration duration;

    private final Map<String, Integer> errors = new ConcurrentSkipListMap<>();
    private final Series series = new Series("put", System::nanoTime);
    private final AtomicLong keys = new AtomicLong();

    WriteLoad(Client client, ByteString prefix, Load load, Duration duration) {
        this.client = client;
        this.prefix = prefix;
        this.load = load;
        this.duration = duration;
    }

    /**
     * Writes keys, and returns when all writes have ended.
     *
     * @param writes number of keys, if there is time for all
     */
    SeriesResult run(long writes) {
        var pacing =
                new Pacing(
                        load.rate(), new LoadLimit(writes, duration.toNanos()), System::nanoTime);
        List<Operation> clients = Collections.nCopies(load.clients(), this::write);
        try (var timer = new TimerThread(System::nanoTime)) {
            var phase = new Phase(clients, pacing, timer, System::nanoTime);
            phase.begin();
            var unused = phase.await(Long.MAX_VALUE);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            pacing.stop();
        }
        return series.result(pacing.startNanos(), 0);
    }

    /** As in etcdctl, the time of a write begins when it is sent, and not when it was due. */
    private void write(Attempt attempt) {
        ByteString key =
                prefix.concat(ByteString.copyFromUtf8(Long.toString(keys.getAndIncrement())));
        long sent = System.nanoTime();
        var response =
                new UnaryAnswer<PutResponse>(
                        unused -> attempt.succeeded(series, sent),
                        failure -> failed(attempt, failure));
        client.stub(KVGrpc::newStub)
                .put(PutRequest.newBuilder().setKey(key).setValue(VALUE).build(), response);
    }

    private void failed(Attempt attempt, Throwable failure) {
        errors.merge(
                String.valueOf(Status.fromThrowable(failure).getDescription()), 1, Integer::sum);
        attempt.failed(series, failure);
    }

    Map<String, Integer> errors() {
        return errors;
    }
}
