package io.metastore.node.replication;

/** Whether a member can count on a leader. */
public enum LeaderPresence {
    KNOWN,
    /**
     * The last one was lost less than an election timeout ago. Even an orderly transfer leaves a
     * moment without a leader.
     */
    EXPECTED,
    MISSING
}
