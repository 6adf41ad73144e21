package io.metastore.node.browse;

import com.google.protobuf.ByteString;

/**
 * A request for one level of the keys below a prefix. Keys that have the delimiter behind the
 * prefix are grouped into folders.
 *
 * @param prefix what the keys begin with; may be empty
 * @param delimiter what ends the name of a folder, or empty for a flat list of keys
 * @param from where to continue, from {@link Level#next}; empty for the beginning
 * @param limit the maximum number of entries, at least 1; more than {@value #LIMIT_MAX} mean that
 * @param values whether the entries have the values of their keys
 * @param at the state to read. Later pages name the revision of the first, so that all show the
 *     same state
 * @param bytesMax the page ends with the entry that reaches this size
 */
public record LevelRequest(
        ByteString prefix,
        ByteString delimiter,
        ByteString from,
        int limit,
        boolean values,
        ReadPoint at,
        long bytesMax) {
    public static final int LIMIT_MAX = 1_000;

    /** Rejects limits that would allow no progress. */
    public LevelRequest {
        if (limit < 1) {
            throw new IllegalArgumentException("limit=" + limit);
        }
        limit = Math.min(limit, LIMIT_MAX);
    }

    /** For a page of the usual size. */
    public LevelRequest(
            ByteString prefix,
            ByteString delimiter,
            ByteString from,
            int limit,
            boolean values,
            ReadPoint at) {
        this(prefix, delimiter, from, limit, values, at, PageBudget.SHOWN_BYTES_MAX);
    }
}
