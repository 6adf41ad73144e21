package io.metastore.rest.routing;

import io.metastore.rest.exchange.Exchange;

/** Learns of each request that has found its route. Event loop; must not block. */
public interface RequestObserver {
    /** A request has arrived. */
    default void began(Exchange exchange, Route route) {}

    /**
     * The answer begins. Its body may follow for a long time.
     *
     * @param tookNanos time since the request arrived
     */
    default void answered(Exchange exchange, Route route, long tookNanos) {}

    /** The answer is complete, or the client has left. */
    default void ended(Route route, int status) {}
}
