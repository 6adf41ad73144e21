package io.metastore.kubernetes;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Orders objects that come back. Kubernetes' garbage collector remembers deleted owners, and
 * deletes an object again if it sees that before the object's owner. Age says nothing, because an
 * owner can adopt an older object.
 */
public final class OwnersFirst {
    private OwnersFirst() {}

    /**
     * Splits changes into waves, each in the given order. An object comes in a later wave than all
     * its owners. Those whose owners cannot be read come last.
     */
    public static <T> List<List<T>> waves(
            List<T> changes, Function<T, @Nullable StoredObject> objectOf) {
        List<List<T>> waves = new ArrayList<>();
        List<T> left = changes;
        while (!left.isEmpty()) {
            Set<String> unwritten = new HashSet<>();
            for (T change : left) {
                StoredObject object = objectOf.apply(change);
                if (object != null && object.isReadable()) {
                    unwritten.add(object.uid);
                }
            }
            List<T> ready = new ArrayList<>();
            List<T> waiting = new ArrayList<>();
            for (T change : left) {
                (waits(objectOf.apply(change), unwritten) ? waiting : ready).add(change);
            }
            if (ready.isEmpty()) {
                // Objects own each other in a circle.
                waves.add(waiting);
                break;
            }
            waves.add(ready);
            left = waiting;
        }
        return waves;
    }

    private static boolean waits(@Nullable StoredObject object, Set<String> unwritten) {
        if (object == null) {
            return false;
        }
        return object.isReadable()
                ? object.owners.stream().anyMatch(unwritten::contains)
                : !unwritten.isEmpty();
    }
}
