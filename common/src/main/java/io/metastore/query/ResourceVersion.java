package io.metastore.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import java.util.List;

/**
 * Kubernetes does not store {@code metadata.resourceVersion}. It fills it in from the revision at
 * which the key was last changed, and so does a query.
 */
final class ResourceVersion {
    private static final String NAME = "resourceVersion";

    /** The fields that tell an object of an API server from other JSON, such as a manifest. */
    static final List<List<String>> NEEDED =
            List.of(List.of("apiVersion"), List.of("kind"), List.of("metadata", "uid"));

    private ResourceVersion() {}

    static boolean isReadBy(FieldPath path) {
        return path.names().equals(List.of("metadata"))
                || path.names().equals(List.of("metadata", NAME));
    }

    /**
     * @param ofKubernetes whether the format of the value shows that Kubernetes has stored it
     */
    static void fillIn(JsonNode object, boolean ofKubernetes, long modRevision) {
        if (object.path("metadata") instanceof ObjectNode metadata
                && metadata.path(NAME).asText("").isEmpty()
                && (ofKubernetes
                        || (object.has("apiVersion")
                                && object.has("kind")
                                && metadata.has("uid")))) {
            metadata.put(NAME, Long.toString(modRevision));
        }
    }
}
