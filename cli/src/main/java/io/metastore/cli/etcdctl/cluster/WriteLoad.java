package io.metastore.cli.etcdctl.cluster;

import com.google.common.util.concurrent.FutureCallback;
import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.MoreExecutors;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.cli.etcdctl.cluster.CheckPerfCommand.Load;
import io.metastore.cli.etcdctl.command.Client;
import java.time.Duration;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;

/** Writes keys at a fixed rate and measures how long each write takes. */
final class WriteLoad {
    private static final ByteString VALUE = ByteString.copyFrom(new byte[1024]);
    private static final double NANOS_PER_SECOND = 1e9;

    private final Client client;
    private final ByteString prefix;
    private final Load load;
    private final Duration duration;

    // Guarded by this.
    private final Map<String, Integer> errors = new TreeMap<>();
    private long count;
    private double sumSeconds;
    private double sumOfSquares;
    private double slowestSeconds;
    private double tookSeconds;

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
    void run(long writes) {
        // As many writes can be in progress as there would be clients.
        Semaphore free = new Semaphore(load.clients());
        long start = System.nanoTime();
        for (long i = 0; i < writes && System.nanoTime() - start < duration.toNanos(); i++) {
            long due = start + (long) (i * NANOS_PER_SECOND / load.rate());
            while (System.nanoTime() - due < 0) {
                LockSupport.parkNanos(due - System.nanoTime());
            }
            free.acquireUninterruptibly();
            write(i, free);
        }
        free.acquireUninterruptibly(load.clients());
        synchronized (this) {
            tookSeconds = (System.nanoTime() - start) / NANOS_PER_SECOND;
        }
    }

    private void write(long number, Semaphore free) {
        PutRequest put =
                PutRequest.newBuilder()
                        .setKey(prefix.concat(ByteString.copyFromUtf8(Long.toString(number))))
                        .setValue(VALUE)
                        .build();
        long sent = System.nanoTime();
        Futures.addCallback(
                client.stub(KVGrpc::newFutureStub).put(put),
                new FutureCallback<PutResponse>() {
                    @Override
                    public void onSuccess(PutResponse response) {
                        ended((System.nanoTime() - sent) / NANOS_PER_SECOND);
                        free.release();
                    }

                    @Override
                    public void onFailure(Throwable failure) {
                        failed(String.valueOf(Status.fromThrowable(failure).getDescription()));
                        free.release();
                    }
                },
                MoreExecutors.directExecutor());
    }

    private synchronized void ended(double seconds) {
        count++;
        sumSeconds += seconds;
        sumOfSquares += seconds * seconds;
        slowestSeconds = Math.max(slowestSeconds, seconds);
    }

    private synchronized void failed(String error) {
        errors.merge(error, 1, Integer::sum);
    }

    synchronized Map<String, Integer> errors() {
        return Map.copyOf(errors);
    }

    synchronized double perSecond() {
        return count / tookSeconds;
    }

    synchronized double slowestSeconds() {
        return slowestSeconds;
    }

    /** The standard deviation of the durations. */
    synchronized double deviationSeconds() {
        double mean = sumSeconds / Math.max(1, count);
        return Math.sqrt(Math.max(0, sumOfSquares / Math.max(1, count) - mean * mean));
    }
}
