package io.metastore.settings;

import java.net.URI;
import java.util.List;
import java.util.Optional;

/** etcd's settings for founding and changing a cluster. */
public final class ClusterFlags {
    static final Section SECTION = new Section(Topic.CLUSTER);

    public static final Setting<Optional<String>> INITIAL_CLUSTER =
            SECTION.pairs("initial-cluster")
                    .derivedByDefault("${name}=http://localhost:2380")
                    .effective(
                            "All members of a new cluster as name=peer-url, separated by commas."
                                    + " Must contain this member.");

    public static final Setting<List<URI>> INITIAL_ADVERTISE_PEER_URLS =
            SECTION.urls("initial-advertise-peer-urls")
                    .byDefault("http://localhost:2380")
                    .effective(
                            "URLs at which other members reach this member; those in"
                                    + " initial-cluster, or ones that resolve alike.");

    public static final Setting<String> INITIAL_CLUSTER_TOKEN =
            SECTION.text("initial-cluster-token")
                    .byDefault("etcd-cluster")
                    .effective("Token that makes the IDs of the cluster and its members unique.");

    public static final Setting<ClusterState> INITIAL_CLUSTER_STATE =
            SECTION.choice("initial-cluster-state", ClusterState.values())
                    .byDefault("new")
                    .effective(
                            "new starts a new cluster. existing joins the running cluster in"
                                    + " initial-cluster; add the member there first.");

    public static final Setting<Boolean> PRE_VOTE =
            SECTION.bool("pre-vote").byDefault("true").accepted("Pre-vote is always on.");

    public static final Setting<Boolean> STRICT_RECONFIG_CHECK =
            SECTION.bool("strict-reconfig-check")
                    .byDefault("true")
                    .effective("Rejects membership changes that would lose quorum.");

    public static final Setting<Integer> MAX_LEARNERS =
            SECTION.count("max-learners", 1, Integer.MAX_VALUE)
                    .byDefault("1")
                    .effective("Maximum number of learners in the cluster.");

    public static final Setting<Boolean> INITIAL_ELECTION_TICK_ADVANCE =
            SECTION.bool("initial-election-tick-advance")
                    .byDefault("true")
                    .accepted("The first election is never delayed.");

    /** The values of {@link #INITIAL_CLUSTER_STATE}. */
    public enum ClusterState {
        NEW,
        EXISTING
    }

    private ClusterFlags() {}
}
