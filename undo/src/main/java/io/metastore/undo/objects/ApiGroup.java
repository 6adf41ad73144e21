package io.metastore.undo.objects;

import java.util.HashMap;
import java.util.Map;

/**
 * All objects of an API group, to find an owner whose key cannot be derived from its kind.
 *
 * @param unreadableKeys the keys of the objects without a known UID, by the names of these objects
 * @param complete false if a missing permission or a limit has left objects out
 */
record ApiGroup(
        Map<String, String> keysByUid, Map<String, String> unreadableKeys, boolean complete) {
    static ApiGroup read(StoredObjects objects, String folder) {
        Map<String, String> keysByUid = new HashMap<>();
        Map<String, String> unreadableKeys = new HashMap<>();
        boolean complete =
                objects.visit(
                        folder,
                        (key, object) -> {
                            if (object.isReadable()) {
                                keysByUid.put(object.uid, key);
                            } else {
                                unreadableKeys.put(key.substring(key.lastIndexOf('/') + 1), key);
                            }
                            return true;
                        });
        return new ApiGroup(keysByUid, unreadableKeys, complete);
    }
}
