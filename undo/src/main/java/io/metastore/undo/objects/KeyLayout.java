package io.metastore.undo.objects;

import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/**
 * Splits the keys of Kubernetes, which are {@code prefix/[group/]resource/[namespace/]name}. The
 * API server's prefix can have any length, so {@code /a/b/c/d} alone is ambiguous. Two facts
 * decide: a group has a dot, and every cluster has the namespace kube-system. One thread.
 */
public final class KeyLayout {
    /** The key that every API server has below its prefix. */
    public static final String SYSTEM_NAMESPACE = "namespaces/kube-system";

    /**
     * Where an object is stored.
     *
     * @param prefix as in {@code /registry/}; empty if the key is too short to be an API server's
     * @param resource as in {@code /registry/secrets/}
     * @param namespace empty for a cluster-scoped object
     */
    public record Place(String prefix, String resource, String namespace) {
        /** The resource without the prefix, as in {@code secrets/}. */
        String kindFolder() {
            return resource.substring(prefix.length());
        }

        /**
         * Of a custom resource, as in {@code widgets.example.com}. Two built-in groups have such
         * keys too.
         */
        Optional<String> definitionName() {
            String group = name(parent(kindFolder()));
            return group.contains(".")
                            && !group.equals("apiextensions.k8s.io")
                            && !group.equals("apiregistration.k8s.io")
                    ? Optional.of(name(resource) + "." + group)
                    : Optional.empty();
        }
    }

    private final StoredObjects past;
    private final StoredObjects present;
    private final Map<String, Boolean> prefixes = new HashMap<>();

    public KeyLayout(StoredObjects past, StoredObjects present) {
        this.past = past;
        this.present = present;
    }

    public Place placeOf(String key) {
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

    /** Whether a folder was an API server's prefix when it was first looked at. */
    public boolean isPrefix(String folder) {
        String system = folder + SYSTEM_NAMESPACE;
        return prefixes.computeIfAbsent(
                folder, _ -> present.get(system) != null || past.get(system) != null);
    }

    /** The folder that contains a key or a folder, with its last slash. */
    private static String parent(String path) {
        return path.substring(0, path.lastIndexOf('/', path.length() - 2) + 1);
    }

    private static String name(String folder) {
        return folder.substring(parent(folder).length()).replace("/", "");
    }
}
