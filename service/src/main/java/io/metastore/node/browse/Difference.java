package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.objects.Handling;
import io.metastore.undo.objects.StoredObject;
import org.jspecify.annotations.Nullable;

/**
 * A key whose value differs between two revisions.
 *
 * @param modRevision its mod revision at the later one; 0 if it did not exist
 * @param past its version at the earlier one; null if it did not exist
 * @param lease the one that it gets
 * @param then the object of Kubernetes in the earlier version, or null
 * @param now that in the later version, or null
 */
record Difference(
        ByteString key,
        long modRevision,
        @Nullable KeyValue past,
        long lease,
        @Nullable StoredObject then,
        @Nullable StoredObject now,
        Handling handling) {
    Restored.Key shown() {
        return new Restored.Key(
                key,
                past == null,
                past == null ? 0 : past.getValue().size(),
                past != null && past.getLease() != 0 && lease == 0,
                then == null
                        ? null
                        : new Restored.Kubernetes(
                                then.isLost(now),
                                then.hasNodePort(),
                                then.isBeingDeleted(),
                                then.uid(),
                                then.owners(),
                                then.isDerived(),
                                handling));
    }

    Difference handled(Handling how) {
        return new Difference(key, modRevision, past, lease, then, now, how);
    }

    /** The approximate size of the operation that puts the key back. */
    long bytes() {
        return 3L * key.size() + (past == null ? 0 : past.getValue().size());
    }
}
