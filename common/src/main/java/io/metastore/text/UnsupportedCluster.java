package io.metastore.text;

import io.metastore.api.admin.StandbyStatusResponse;

/** This program cannot work with a cluster, so trying again does not help. */
public final class UnsupportedCluster extends ExplainedFailure {
    private static final long serialVersionUID = 1L;

    /** What is said of a MetaStore that is too old, after "is". */
    public static final String TOO_OLD =
            "a MetaStore before 0.7.0, or one whose upgrade to level 10 is not finished. Upgrade it to 0.7.0 and run metastore upgrade finish, or stop all its members and start them with this release (docs/running/upgrade.md)";

    public UnsupportedCluster(String message) {
        super(message);
    }

    /**
     * Refuses a MetaStore below level 10. Its members may ignore parts of a request, and keep
     * silent about changes of tenants.
     *
     * @param cluster how the user knows it
     */
    public static void requireLevel(Object cluster, StandbyStatusResponse status) {
        // It came with the same release as level 10, and the copies need this status anyway.
        if (!status.getTakesProvenance()) {
            throw new UnsupportedCluster(cluster + " is " + TOO_OLD);
        }
    }
}
