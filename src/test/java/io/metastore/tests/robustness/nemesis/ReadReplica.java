package io.metastore.tests.robustness.nemesis;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;

/** A learner that serves clients like the voters, and suffers the same faults. */
public final class ReadReplica {
    /** The flag that leaves room for a second learner, which replaces a voter. */
    public static final String ROOM = "--max-learners=2";

    static final String NAME = "replica";

    private ReadReplica() {}

    /** Adds it to a cluster with a network, and waits until it is ready. */
    public static Member join(Launcher launcher, Cluster cluster) {
        Member replica =
                launcher.prepareJoiner(
                        NAME,
                        cluster.members(),
                        cluster.network(),
                        ROOM,
                        "--learner-serves-clients");
        new MemberChanges(cluster.members()).add(replica, true);
        replica.start();
        replica.awaitReady();
        return replica;
    }
}
