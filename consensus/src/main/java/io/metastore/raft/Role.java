package io.metastore.raft;

/** A member's current role in its group. */
public enum Role {
    LEADER,
    FOLLOWER,
    CANDIDATE,
    LEARNER,
    STOPPED
}
