package io.metastore.node.membership;

import io.metastore.peer.ProgressResponse;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The part that this member is meant to play at its site.
 *
 * @param leaderPriority the voter with the highest one should lead
 * @param leaderPriorityFile overrides the priority while it contains one
 * @param learnerServesClients whether it serves all requests even as a learner
 */
public record Placement(
        int leaderPriority, @Nullable Path leaderPriorityFile, boolean learnerServesClients) {
    public static final int PRIORITY_DEFAULT = 1;
    public static final int PRIORITY_MAX = 1_000_000;
    public static final Placement DEFAULT = new Placement(PRIORITY_DEFAULT, null, false);

    /** Older programs do not tell a priority. */
    static int priorityOf(ProgressResponse progress) {
        return progress.hasLeaderPriority() ? progress.getLeaderPriority() : PRIORITY_DEFAULT;
    }
}
