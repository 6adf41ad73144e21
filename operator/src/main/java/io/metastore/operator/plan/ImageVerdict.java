package io.metastore.operator.plan;

/**
 * Whether the specified image can run at the level of the cluster.
 *
 * @param text a message for the user
 * @param holdsStart whether the cluster has no other image to start with meanwhile
 */
public record ImageVerdict(Stage stage, String text, boolean holdsStart) {
    public ImageVerdict(Stage stage, String text) {
        this(stage, text, false);
    }

    public ImageVerdict holdingStart() {
        return new ImageVerdict(stage, text, true);
    }

    /** How far the check has come. */
    public enum Stage {
        Accepted,
        /** Other clusters get it first. */
        Queued,
        Checking,
        Rejected
    }
}
