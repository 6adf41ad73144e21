package io.metastore.tracing;

/** Learns of the phases of one request. Any thread; never blocks. */
@FunctionalInterface
public interface RequestTrace {
    /** Of a request that is not traced. */
    RequestTrace NONE = (phase, startNanos, endNanos) -> {};

    /** A phase has ended. The times are those of {@link System#nanoTime}. */
    void passed(Phase phase, long startNanos, long endNanos);

    /** Whether the phases are wanted. If not, nobody needs to read a clock for them. */
    @SuppressWarnings("ReferenceEquality")
    default boolean isOn() {
        return this != NONE;
    }

    /** The same request, whose phases a span wants. */
    default RequestTrace with(RequestTrace span) {
        return span;
    }

    /** The request waits so long for a limit of its tenant. */
    default void waited(long nanos) {}

    /** A request for keys or leases has taken so long. Returns that time without its waiting. */
    default long answered(long nanos) {
        return nanos;
    }
}
