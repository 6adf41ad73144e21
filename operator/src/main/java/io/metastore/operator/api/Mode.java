package io.metastore.operator.api;

/** Whether a cluster takes writes from clients or from another cluster. */
public enum Mode {
    /** It has no data yet, and waits for its follower. */
    Empty,
    /** It receives its first copy. */
    Loading,
    Standby,
    Primary
}
