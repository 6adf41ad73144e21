package io.metastore.operator.plan;

/**
 * Whether the specified image can run at the level of the cluster.
 *
 * @param text a message for the user
 */
public record ImageVerdict(Stage stage, String text) {
    /** How far the check has come. */
    public enum Stage {
        Accepted,
        /** Other clusters get it first. */
        Queued,
        Checking,
        Rejected
    }
}
