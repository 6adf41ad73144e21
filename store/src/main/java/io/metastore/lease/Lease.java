package io.metastore.lease;

import java.util.Comparator;

/**
 * A lease at one point in the log.
 *
 * @param id chosen by the client or the server; never 0
 * @param ttlSeconds the TTL that the grant and each keepalive give
 * @param expiryMillis when the lease expires, on the lease clock
 */
public record Lease(long id, long ttlSeconds, long expiryMillis) {
    /** Sorts by expiry, earliest first. */
    static final Comparator<Lease> BY_EXPIRY =
            Comparator.comparingLong(Lease::expiryMillis).thenComparingLong(Lease::id);

    /** The remaining time at {@code clockMillis}; negative after the expiry. */
    public long remainingMillis(long clockMillis) {
        return expiryMillis - clockMillis;
    }

    /** Whether it has ended, and only waits for the rest of its keys to be deleted. */
    public boolean isEnding() {
        return expiryMillis == 0;
    }

    Lease renewed(long clockMillis) {
        return granted(id, ttlSeconds, clockMillis);
    }

    static Lease granted(long id, long ttlSeconds, long clockMillis) {
        return new Lease(id, ttlSeconds, clockMillis + ttlSeconds * 1000);
    }
}
