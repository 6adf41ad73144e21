package io.metastore.raft;

import java.util.Set;

/**
 * The members of a group, as committed.
 *
 * @param voters ids of the members that vote
 * @param learners ids of the members that only follow
 */
public record GroupConfiguration(Set<Long> voters, Set<Long> learners) {
    public GroupConfiguration {
        voters = Set.copyOf(voters);
        learners = Set.copyOf(learners);
    }
}
