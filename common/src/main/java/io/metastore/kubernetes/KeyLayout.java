package io.metastore.kubernetes;

import java.util.HashMap;
import java.util.Map;

/**
 * Splits the keys of Kubernetes, which are {@code prefix/[group/]resource/[namespace/]name}. The
 * API server's prefix can have any length, so {@code /a/b/c/d} alone is ambiguous. Two facts
 * decide: a group has a dot, and every cluster has the namespace kube-system. One thread.
 */
final class KeyLayout {
    /**
     * Where an object is stored.
     *
     * @param prefix as in {@code /registry/}; empty if the key is too short to be an API server's
     * @param resource as in {@code /registry/secrets/}
     * @param namespace empty for a cluster-scoped object
     */
    record Place(String prefix, String resource, String namespace) {}

    private final StoredObjects past;
    private final StoredObjects present;
    private final Map<String, Boolean> prefixes = new HashMap<>();

    KeyLayout(StoredObjects past, StoredObjects present) {
        this.past = past;
        this.present = present;
    }

    Place placeOf(String key) {
        String folder = parent(key);
        String above = parent(folder);
        boolean clusterScoped = name(above).contains(".") || isPrefix(above);
        return clusterScoped
                ? new Place(prefixOf(folder), folder, "")
                : new Place(prefixOf(above), above, name(folder));
    }

    private String prefixOf(String resource) {
        String above = parent(resource);
        // Services and endpoints are stored as if "services" were their group.
        boolean likeGroup = name(above).contains(".") || name(above).equals("services");
        return (likeGroup && !isPrefix(above)) ? parent(above) : above;
    }

    private boolean isPrefix(String folder) {
        String system = folder + "namespaces/kube-system";
        return prefixes.computeIfAbsent(
                folder, unused -> present.get(system) != null || past.get(system) != null);
    }

    /** The folder that contains a key or a folder, with its last slash. */
    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }

    private static String name(String folder) {
        return folder.substring(parent(folder).length()).replace("/", "");
    }
}
