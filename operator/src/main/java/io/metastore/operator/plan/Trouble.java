package io.metastore.operator.plan;

import java.util.OptionalLong;

/**
 * What Kubernetes knows about a pod whose member does not respond.
 *
 * @param text the cause and the remedy for the user; empty if none is known
 * @param withoutData the member that has said that its data is missing on the volume
 */
public record Trouble(Kind kind, String text, OptionalLong withoutData) {
    public static final Trouble UNKNOWN = new Trouble(Kind.Other, "");
    public static final Trouble RESTARTING = new Trouble(Kind.Restarting, "");

    public Trouble(Kind kind, String text) {
        this(kind, text, OptionalLong.empty());
    }

    /** The causes that rules tell apart. */
    public enum Kind {
        /** The pod is ending or has just begun, and nothing has failed. */
        Restarting,
        NodeDown,
        /** The node has been down for longer than the user wants to wait. */
        NodeLost,
        /** The member has stopped because of its lineage, and may have the only good data. */
        OtherLineage,
        Other
    }

    /** The text as the end of a sentence about the pod. */
    String suffix() {
        return text.isEmpty() ? "" : ": " + text;
    }

    /** The same trouble with a further sentence. */
    Trouble and(String sentence) {
        return new Trouble(kind, text + ". " + sentence, withoutData);
    }
}
