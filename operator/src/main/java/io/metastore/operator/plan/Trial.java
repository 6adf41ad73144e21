package io.metastore.operator.plan;

/**
 * The job whose pod shows that a node can take the successor of a member on a lost node.
 *
 * @param cause what keeps it from passing; empty if nothing is known to
 */
public record Trial(Stage stage, String cause) {
    public static final Trial ABSENT = new Trial(Stage.Absent, "");
    public static final Trial OBSOLETE = new Trial(Stage.Obsolete, "");
    public static final Trial PASSED = new Trial(Stage.Passed, "");

    /** How far it has come. */
    public enum Stage {
        Absent,
        /** There is no job, and none could pass. */
        Hindered,
        /** A job exists for other pods or with another template, or its own pod was evicted. */
        Obsolete,
        Waiting,
        Passed
    }

    boolean hasJob() {
        return stage != Stage.Absent && stage != Stage.Hindered;
    }
}
