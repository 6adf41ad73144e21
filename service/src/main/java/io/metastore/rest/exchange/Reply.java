package io.metastore.rest.exchange;

/** An answer that is ready to be sent. */
@FunctionalInterface
public interface Reply {
    /** Sends the answer, or begins to. Event loop. */
    void send(Exchange exchange);

    /** Called instead of {@link #send} if the client has left. */
    default void discard() {}
}
