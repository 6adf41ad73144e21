package io.metastore.rest.events;

import java.util.function.IntSupplier;

/**
 * Limits and times of event streams.
 *
 * @param streamsMax streams at the same time; further clients are refused
 * @param keepAliveMillis time without a message after which a comment is sent, so that proxies keep
 *     the connection
 * @param quietPerProgress after how many of these times without events a client learns how far it
 *     is. Otherwise it might resume at a revision that has been compacted
 */
public record EventLimits(IntSupplier streamsMax, long keepAliveMillis, int quietPerProgress) {
    /** The usual times. */
    public static EventLimits of(IntSupplier streamsMax) {
        return new EventLimits(streamsMax, 10_000, 6);
    }
}
