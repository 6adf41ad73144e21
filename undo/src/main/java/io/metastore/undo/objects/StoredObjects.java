package io.metastore.undo.objects;

import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/** The objects of Kubernetes in a store, at one time. */
public interface StoredObjects {
    /** Returns null if there is none, or if the user may not read it. */
    @Nullable StoredObject get(String key);

    boolean mayRead(String key);

    /**
     * Passes each key with a prefix and its object to the visitor, until that returns false.
     *
     * @return false if a missing permission or a limit has kept objects from the visitor
     */
    boolean visit(String prefix, BiPredicate<String, StoredObject> visitor);
}
