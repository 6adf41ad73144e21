package io.metastore.node.membership;

import io.metastore.api.etcdserverpb.Member;
import io.metastore.feed.RevisionJump;
import io.metastore.log.LogLine;
import io.metastore.node.runtime.NodeEnvironment;
import io.metastore.node.runtime.Stages;
import java.util.concurrent.CompletionStage;

/**
 * Chooses the revision that the command of a recovery carries. A recovery cannot wait until an
 * upgrade is finished, so the members that respond decide in place of the level. One of 0.7.0 that
 * returns later stops at the command until it is upgraded. Any thread.
 */
public final class RaiseChoice {
    private final ClusterView cluster;
    private final PeerHealth peers;
    private final NodeEnvironment environment;

    public RaiseChoice(ClusterView cluster, PeerHealth peers, NodeEnvironment environment) {
        this.cluster = cluster;
        this.peers = peers;
        this.environment = environment;
    }

    /**
     * Completes on any thread, and never fails.
     *
     * @param known the highest revision that clients are known to have seen
     * @return 0 while a member could not apply such a command
     */
    public CompletionStage<Long> above(long known) {
        return Stages.ofEach(cluster.others(), (Member other) -> peers.rejectsRaises(other.getID()))
                .thenApply(
                        rejections ->
                                rejections.contains(true)
                                        ? none()
                                        : RevisionJump.above(
                                                known, environment.wallMillis().getAsLong()));
    }

    private long none() {
        String text =
                "a member runs an earlier release, so the revision rises only by a fixed distance. If these data were recovered before, restart the clients that watch or cache";
        environment.events().happened(LogLine.warn(text));
        return 0;
    }
}
