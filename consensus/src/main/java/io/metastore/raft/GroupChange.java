package io.metastore.raft;

/** A change to the configuration of a group. */
public record GroupChange(Kind kind, long memberId) {
    /** What to do with the member. */
    public enum Kind {
        /** Adds a learner. Completes at once. */
        ADD_LEARNER,
        /** Removes a learner. Has no effect on a member that is not in the group. */
        REMOVE_LEARNER,
        /** Adds a voter, which must not be a learner. Completes when it has caught up. */
        ADD_VOTER,
        /** Removes a voter. A leader that is removed steps down afterwards. */
        REMOVE_VOTER
    }
}
