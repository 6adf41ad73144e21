package io.metastore.tracing;

import org.jspecify.annotations.Nullable;

/** The span of a request. Its phases become its children. Any thread; never blocks. */
public interface RequestSpan extends RequestTrace {
    /** Adds an attribute, which must contain nothing that a client has sent. */
    void describe(String name, String value);

    void describe(String name, long value);

    /**
     * Ends the span. Only the first call counts.
     *
     * @param failure a fixed text if the member has failed; null also if the request was wrong
     */
    void end(@Nullable String failure);
}
