package io.metastore.tracing;

import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Begins the spans of requests. Any thread. */
@FunctionalInterface
public interface Tracing extends AutoCloseable {
    /** Traces nothing. */
    Tracing OFF = (name, headers) -> null;

    /**
     * Begins the span of a request, below that of its caller. Never blocks.
     *
     * @param headers returns the header of the request that has a name, if there is one
     * @return null if the request is not sampled
     */
    @Nullable RequestSpan begin(String name, Function<String, @Nullable String> headers);

    @SuppressWarnings("ReferenceEquality")
    default boolean isOn() {
        return this != OFF;
    }

    /** Sends the spans that wait, if that takes only a moment. */
    @Override
    default void close() {}
}
