package io.metastore.copy.agent;

import java.time.Duration;

/**
 * How an agent works.
 *
 * @param interval the time between segments
 * @param baseEvery the time between bases
 * @param keep how far back a restore must be possible
 * @param spoolBytes how much may wait on the local disk for the location
 */
public record AgentSettings(Duration interval, Duration baseEvery, Duration keep, long spoolBytes) {
    /** The time between marks. */
    long periodMillis() {
        return Math.min(1000, interval.toMillis());
    }

    /** The longest time between two looks at the files that the newest point needs. */
    long auditMillisMax() {
        return 6 * interval.toMillis();
    }

    /** That time for so many segments, of which a store lists 1,000 in one request. */
    long auditMillis(long segments) {
        return Math.min(auditMillisMax(), (1 + segments / 1000) * interval.toMillis());
    }
}
