package io.metastore.simulation;

/** What happens to a cluster while clients use it. */
interface Script {
    void start();

    /** Ends whatever is still wrong: every member runs and reaches every other afterwards. */
    void stop();

    /** Checks what the script itself has promised, after the cluster has come to rest. */
    default void checkSettled() {}

    /** Fails unless the cluster, which has settled, is as the script expects it. */
    default void check() {}
}
