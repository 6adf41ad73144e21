package io.metastore.tracing;

/** Learns of the phases of one request. Any thread; never blocks. */
@FunctionalInterface
public interface RequestTrace {
    /** Of a request that is not traced. */
    RequestTrace NONE = (phase, startNanos, endNanos) -> {};

    /** A phase has ended. The times are those of {@link System#nanoTime}. */
    void passed(Phase phase, long startNanos, long endNanos);

    /** Whether the phases are wanted. If not, nobody needs to read a clock for them. */
    default boolean isOn() {
        return this != NONE;
    }
}
