package io.metastore.node.health;

/**
 * What a member knows about the others, as far as it matters for its own health.
 *
 * @param started whether this member has caught up since its start. Until then it may be slow
 * @param appliedIndex the highest that another member has reported
 * @param othersSuffice whether a majority would be better off without this member
 * @param unreachable whether the members that can connect to this one are too few for a majority
 * @param cutOff whether it leads, and a majority that could work lacks a connection with it
 * @param leaderProblem why this member cannot ask a leader; empty if it can
 * @param uncommittedIndex the first entry of its log that is not committed; 0 if there is none
 * @param diskNeeded whether the others cannot do without the disk of this member: they are no
 *     majority that syncs, or one waits for its log
 */
public record Surroundings(
        boolean started,
        long appliedIndex,
        boolean othersSuffice,
        boolean unreachable,
        boolean cutOff,
        String leaderProblem,
        long uncommittedIndex,
        boolean diskNeeded) {}
