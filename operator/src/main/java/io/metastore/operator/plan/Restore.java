package io.metastore.operator.plan;

/**
 * The progress of restoring a new cluster from a backup.
 *
 * @param cause why it is hindered, is stuck or has failed; otherwise empty
 */
public record Restore(Stage stage, String cause) {
    /** How far the restore has come. */
    public enum Stage {
        /** The cluster does not start from a backup. */
        NotWanted,
        /** Claims with other data are in its way. */
        Hindered,
        /** The restore has not started. */
        Due,
        /** Its job exists, but cannot run. */
        Stuck,
        Running,
        Failed,
        /** The first volume contains the restored data. */
        Done
    }

    public Restore(Stage stage) {
        this(stage, "");
    }
}
