package io.metastore.cli.bench.run;

import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/** A phase of the load, from the first request of all clients to the last response. */
public final class Phase {
    private final Pacing pacing;
    private final Timer timer;
    private final LongSupplier nanoTime;
    private final List<LoadClient> clients;
    private final CountDownLatch working;
    private final AtomicLong started = new AtomicLong();
    private final AtomicLong answered = new AtomicLong();
    private volatile @Nullable Throwable lastFailure;

    public Phase(List<Operation> operations, Pacing pacing, Timer timer, LongSupplier nanoTime) {
        this.pacing = pacing;
        this.timer = timer;
        this.nanoTime = nanoTime;
        this.clients =
                operations.stream().map(operation -> new LoadClient(operation, this)).toList();
        this.working = new CountDownLatch(clients.size());
    }

    /** Starts the clients. */
    public void begin() {
        clients.forEach(LoadClient::next);
    }

    /** Waits until all clients have finished. Returns false after a timeout. */
    public boolean await(long nanos) throws InterruptedException {
        return working.await(nanos, TimeUnit.NANOSECONDS);
    }

    boolean isOver() {
        return working.getCount() == 0;
    }

    /** The number of requests sent. */
    public long startedCount() {
        return started.get();
    }

    /** The number of requests sent but not answered. */
    long underWay() {
        // In this order, a concurrent response can make the result too large but never negative.
        long ended = answered.get();
        return started.get() - ended;
    }

    public @Nullable Throwable lastFailure() {
        return lastFailure;
    }

    public Pacing pacing() {
        return pacing;
    }

    Timer timer() {
        return timer;
    }

    long now() {
        return nanoTime.getAsLong();
    }

    void started() {
        started.incrementAndGet();
    }

    void answered() {
        answered.incrementAndGet();
    }

    void failed(Throwable failure) {
        lastFailure = failure;
    }

    void clientEnded() {
        working.countDown();
    }
}
