package io.metastore.cli.bench.run;

/** The members that receive the load. */
enum Target {
    /** The current leader. */
    leader,
    /** All voters except the current leader. */
    followers,
    /** All voters. */
    all
}
