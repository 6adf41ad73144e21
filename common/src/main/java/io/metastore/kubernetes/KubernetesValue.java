package io.metastore.kubernetes;

/**
 * A value of Kubernetes in a readable form. It cannot be written back.
 *
 * @param form how much of the value is known
 * @param json the object as JSON; {@code null}, in JSON, if the value is encrypted
 * @param unknownFields whether an object of a known kind has fields that the JSON lacks
 */
public record KubernetesValue(Form form, String json, boolean unknownFields) {
    /** How much of a value is known. */
    public enum Form {
        /** The JSON is that of Kubernetes. */
        OBJECT,
        /** The kind is unknown, so the JSON has field numbers instead of names. */
        UNKNOWN_KIND,
        /** Kubernetes has encrypted the value. */
        ENCRYPTED
    }
}
