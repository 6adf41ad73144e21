package io.metastore.undo.actions;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.versions.KeyChange;
import java.util.function.Predicate;

/**
 * Chooses among actions, and never changes their names or content.
 *
 * @param changes an action is wanted if one of its changes passes
 * @param manager if it is not empty, that change must also be of this manager
 * @param housekeeping whether there are also actions for Kubernetes' own work, for objects with an
 *     owner, and for keys with a lease
 */
public record Filter(Predicate<KeyChange> changes, String manager, boolean housekeeping) {

    public static Filter below(ByteString prefix, boolean housekeeping) {
        return new Filter(change -> change.key().startsWith(prefix), "", housekeeping);
    }

    public Filter and(Predicate<KeyChange> more) {
        return new Filter(changes.and(more), manager, housekeeping);
    }

    /** Whether a change removes its key, or marks its object. */
    public static boolean deletes(KeyChange change) {
        KeyValue after = change.after();
        return after == null || StoredObject.isMarked(after);
    }
}
