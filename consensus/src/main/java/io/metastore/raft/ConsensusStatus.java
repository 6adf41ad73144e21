package io.metastore.raft;

/**
 * A member's own view of its group.
 *
 * @param leaderId id of the leader, 0 when none is known
 */
public record ConsensusStatus(
        Role role,
        long leaderId,
        long term,
        long committedIndex,
        long appliedIndex,
        long lastLogIndex) {}
