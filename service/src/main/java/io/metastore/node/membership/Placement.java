package io.metastore.node.membership;

/**
 * The part that this member is meant to play at its site.
 *
 * @param leaderPriority the voter with the highest one should lead
 * @param learnerServesClients whether it serves all requests even as a learner
 */
public record Placement(int leaderPriority, boolean learnerServesClients) {
    public static final int PRIORITY_DEFAULT = 1;
    public static final Placement DEFAULT = new Placement(PRIORITY_DEFAULT, false);
}
