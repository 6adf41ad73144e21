package io.metastore.mvcc;

import io.metastore.mvcc.row.KeyRange;
import java.util.List;

/**
 * Selects a part of history to replay.
 *
 * @param range the keys
 * @param fromRevision the first revision, at least 1
 * @param toRevision the last revision; the page ends earlier if the store has not reached it
 * @param prevKv whether changes carry their previous versions
 * @param revisionsMax the maximum number of revisions in a page
 * @param bytesMax the page ends with the revision that reaches this size. A revision is never split
 * @param spans the changes that are in none of these may be left out
 */
public record HistoryRequest(
        KeyRange range,
        long fromRevision,
        long toRevision,
        boolean prevKv,
        int revisionsMax,
        long bytesMax,
        List<HistorySpans> spans) {
    /** A request that looks at all changes. */
    public HistoryRequest(
            KeyRange range,
            long fromRevision,
            long toRevision,
            boolean prevKv,
            int revisionsMax,
            long bytesMax) {
        this(
                range,
                fromRevision,
                toRevision,
                prevKv,
                revisionsMax,
                bytesMax,
                List.of(HistorySpans.ALL));
    }

    /** Rejects limits that would allow no progress. */
    public HistoryRequest {
        if (fromRevision < 1 || revisionsMax < 1 || bytesMax < 1) {
            throw new IllegalArgumentException(
                    "fromRevision="
                            + fromRevision
                            + " revisionsMax="
                            + revisionsMax
                            + " bytesMax="
                            + bytesMax);
        }
    }
}
