package io.metastore.cli.bench.run;

/** The operation that a client repeats, one request at a time. */
@FunctionalInterface
public interface Operation {
    /**
     * Sends a request without blocking. Ends the attempt exactly once, on any thread, when the
     * response has arrived.
     */
    void start(Attempt attempt);
}
