package io.metastore.operator.plan;

/**
 * What Kubernetes knows about a pod whose member does not respond.
 *
 * @param text the cause and the remedy for the user; empty if none is known
 */
public record Trouble(Kind kind, String text) {
    public static final Trouble UNKNOWN = new Trouble(Kind.Other, "");

    /** The causes that rules tell apart. */
    public enum Kind {
        /** The pod is ending or has just begun, and nothing has failed. */
        Restarting,
        NodeDown,
        Other
    }

    /** The text as the end of a sentence about the pod. */
    String suffix() {
        return text.isEmpty() ? "" : ": " + text;
    }
}
