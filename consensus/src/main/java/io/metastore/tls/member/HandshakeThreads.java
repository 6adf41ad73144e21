package io.metastore.tls.member;

import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.RejectedExecutionException;
import java.util.function.Function;

/**
 * Does the cryptography of handshakes, which takes milliseconds for each. A flood of handshakes
 * therefore uses at most half of the processors, and never an event loop.
 *
 * <p>A handshake that has begun goes before new ones. If all advanced together, each would take as
 * long as all of them, and many clients that connect at once would all run out of time.
 */
public final class HandshakeThreads implements Function<String, Executor>, AutoCloseable {
    /** Runs one step for each that was added. */
    private final ExecutorService threads;

    private final ClientTurns firstSteps;
    private final Queue<Runnable> laterSteps = new ConcurrentLinkedQueue<>();
    private final Runnable refused;

    /**
     * @param name of the threads
     * @param perClientMax handshakes of one client that may wait to begin
     * @param refused called for each handshake that cannot begin because there are too many
     */
    public HandshakeThreads(String name, int perClientMax, Runnable refused) {
        this(name, perClientMax, refused, ClientThreads.COUNT);
    }

    HandshakeThreads(String name, int perClientMax, Runnable refused, int count) {
        this.firstSteps = new ClientTurns(perClientMax);
        this.refused = refused;
        threads = ClientThreads.create(name, count);
    }

    /**
     * Returns an executor for the steps of one handshake. It rejects the first if there are too
     * many.
     *
     * @param client its IP address
     */
    @Override
    public Executor apply(String client) {
        return new Handshake(client);
    }

    private void runNext() {
        Runnable later = laterSteps.poll();
        Runnable step = later == null ? firstSteps.poll() : later;
        if (step != null) {
            step.run();
        }
    }

    /** Rejects all further steps. */
    @Override
    public void close() {
        threads.shutdown();
    }

    private final class Handshake implements Executor {
        private final String client;
        private volatile boolean begun;

        private Handshake(String client) {
            this.client = client;
        }

        @Override
        public void execute(Runnable step) {
            if (begun) {
                laterSteps.add(step);
            } else if (firstSteps.offer(client, step)) {
                begun = true;
            } else {
                refused.run();
                throw new RejectedExecutionException("too many handshakes");
            }
            threads.execute(HandshakeThreads.this::runNext);
        }
    }
}
