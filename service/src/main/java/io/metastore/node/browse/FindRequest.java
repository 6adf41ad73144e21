package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.query.Query;

/**
 * Searches keys and values for a text, and values for fields.
 *
 * @param prefix what the keys begin with; may be empty
 * @param text the bytes to find; may be empty if there is a query. Upper and lower case differ
 * @param in where to look
 * @param from where to continue, from {@link Found#next}; empty for the beginning
 * @param limit the maximum number of hits, at least 1; more than {@value #LIMIT_MAX} mean that
 * @param at the state to search. A serializable search does not burden the leader
 * @param query what the value must meet besides
 */
public record FindRequest(
        ByteString prefix,
        ByteString text,
        Where in,
        ByteString from,
        int limit,
        ReadPoint at,
        Query query) {
    public static final int LIMIT_MAX = 1_000;

    /** Where to look for the text. */
    public enum Where {
        KEY,
        VALUE,
        BOTH
    }

    /** Rejects limits that would allow no progress, and searches for nothing. */
    public FindRequest {
        if (limit < 1 || (text.isEmpty() && query.isEmpty())) {
            throw new IllegalArgumentException("limit=" + limit + " text=" + text.size());
        }
        limit = Math.min(limit, LIMIT_MAX);
    }
}
