package io.metastore.undo.versions;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * The step from one version of a key to the next.
 *
 * @param before null if the key did not exist, or nothing earlier is known
 * @param after null for a deletion
 * @param second 0 if it is not known
 * @param knownUntil the last revision at which the key is known to have been as before; 0 for the
 *     oldest known version
 */
public record KeyChange(
        @Nullable KeyValue before,
        @Nullable KeyValue after,
        long revision,
        long second,
        long knownUntil) {
    public ByteString key() {
        return Objects.requireNonNull(after == null ? before : after).getKey();
    }

    public boolean isOldest() {
        return knownUntil == 0;
    }

    /** Whether it is one write, and not the sum of those in a gap. */
    public boolean isExact() {
        return knownUntil == revision - 1;
    }
}
