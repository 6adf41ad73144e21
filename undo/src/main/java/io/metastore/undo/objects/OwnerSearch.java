package io.metastore.undo.objects;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Finds the object that an owner reference names. Reads each API group once. One thread. */
final class OwnerSearch {
    /**
     * @param object null if none was found. One that cannot be read is only known to have the name
     * @param complete false if a missing permission or a limit may have hidden the owner
     */
    record Found(String key, @Nullable StoredObject object, boolean complete) {}

    private final StoredObjects objects;

    /** By folder. */
    private final Map<String, ApiGroup> groups = new HashMap<>();

    OwnerSearch(StoredObjects objects) {
        this.objects = objects;
    }

    /** A reference does not say whether the key has the group or the namespace. */
    Found find(OwnerReference owner, String prefix, String namespace) {
        boolean mayBeCustom = owner.group().contains(".");
        boolean complete = true;
        for (String group : mayBeCustom ? List.of(owner.group() + "/", "") : List.of("")) {
            for (String folder : List.of(namespace + "/", "")) {
                String key = prefix + group + owner.usualResource() + "/" + folder + owner.name();
                StoredObject found = objects.get(key);
                if (found != null && (found.uid.equals(owner.uid()) || !found.isReadable())) {
                    return new Found(key, found, true);
                }
                complete &= objects.mayRead(key);
            }
        }
        if (!mayBeCustom) {
            return new Found("", null, complete);
        }
        ApiGroup group =
                groups.computeIfAbsent(
                        prefix + owner.group() + "/", folder -> ApiGroup.read(objects, folder));
        String key =
                group.keysByUid()
                        .getOrDefault(
                                owner.uid(), group.unreadableKeys().getOrDefault(owner.name(), ""));
        return new Found(
                key, key.isEmpty() ? null : objects.get(key), complete && group.complete());
    }
}
