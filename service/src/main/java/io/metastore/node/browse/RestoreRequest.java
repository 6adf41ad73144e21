package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.undo.objects.Conflict;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Puts keys back to what they were at an earlier revision: changed and deleted keys get their old
 * values, and keys that did not exist are deleted.
 *
 * @param key the first key, or the only one
 * @param rangeEnd the end of the range, as in the other requests; empty for a single key
 * @param revision the revision to go back to
 * @param seen the revision that the caller has seen, from {@link Restored#seen}; 0 for the current
 *     one. Keys that were changed after it are conflicts
 * @param from where to continue, from {@link Restored#next}; empty for the beginning
 * @param deletedBy if not 0, only the keys that were deleted after {@code revision} and missing at
 *     this revision come back
 * @param overridden the conflicts that leave no key out
 * @param only if not null, the other keys of the range stay as they are
 */
public record RestoreRequest(
        ByteString key,
        ByteString rangeEnd,
        long revision,
        long seen,
        ByteString from,
        Mode mode,
        long deletedBy,
        Set<Conflict.Kind> overridden,
        @Nullable List<ByteString> only) {
    /** What a step writes. */
    public enum Mode {
        /** Nothing; it only shows the differences. */
        DRY_RUN,
        /** All its keys, or none if one would be left out. */
        COMPLETE,
        /** The keys that are not left out. */
        PARTIAL,
        /**
         * The same, for a client that orders the keys of the whole range, and ends with {@link
         * #LINK}.
         */
        WAVE,
        /** Only the references of living objects to the living owners that they had. */
        LINK
    }

    /** Rejects revisions that never exist. */
    public RestoreRequest {
        if (revision < 1 || seen < 0) {
            throw new IllegalArgumentException("revision=" + revision + " seen=" + seen);
        }
    }

    /** A request for keys that this one has written, compared with the current revision. */
    RestoreRequest followUp(Mode next, List<ByteString> keys) {
        return new RestoreRequest(
                key, rangeEnd, revision, 0, ByteString.EMPTY, next, deletedBy, overridden, keys);
    }

    /** The same request from a key on, compared with the current revision. */
    RestoreRequest resumedAt(ByteString next) {
        return new RestoreRequest(
                key, rangeEnd, revision, 0, next, mode, deletedBy, overridden, only);
    }

    /**
     * Whether it passes over keys that the caller may not read or write. The range of a deletion
     * reaches from its first key to its last, so other users' keys may lie in between.
     */
    boolean skipsForbiddenKeys() {
        return deletedBy != 0 && mode != Mode.COMPLETE;
    }
}
