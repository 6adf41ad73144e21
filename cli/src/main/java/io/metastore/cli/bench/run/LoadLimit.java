package io.metastore.cli.bench.run;

import java.time.Duration;

/**
 * The end of a load: the number of requests or the duration, whichever is reached first.
 *
 * @param total number of requests
 * @param durationNanos time during which requests are started
 */
public record LoadLimit(long total, long durationNanos) {
    private static final long UNLIMITED = Long.MAX_VALUE;

    public static LoadLimit of(long total) {
        return new LoadLimit(total, UNLIMITED);
    }

    public static LoadLimit of(Duration duration) {
        return new LoadLimit(UNLIMITED, duration.toNanos());
    }
}
