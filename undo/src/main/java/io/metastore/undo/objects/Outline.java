package io.metastore.undo.objects;

import io.metastore.api.mvccpb.KeyValue;

/**
 * Most of a cluster's bytes are in objects that controllers make, of which an action needs only the
 * identity and the owners.
 */
public final class Outline {

    private Outline() {}

    /** An object with an owner loses all but its kind and metadata. Other values stay whole. */
    public static KeyValue of(KeyValue version) {
        StoredObject object = StoredObject.of(version);
        if (object == null || object.ownerReferences.isEmpty()) {
            return version;
        }
        ObjectFields<?> fields = ObjectFields.of(version.getValue());
        fields.remove("spec");
        fields.remove("status");
        fields.remove("metadata", "managedFields");
        return version.toBuilder().setValue(fields.value()).build();
    }
}
