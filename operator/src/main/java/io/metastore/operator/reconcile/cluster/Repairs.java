package io.metastore.operator.reconcile.cluster;

import io.fabric8.kubernetes.api.model.ObjectMeta;
import io.metastore.operator.api.MetaStoreCluster;
import io.metastore.operator.manifest.MemberProperties;
import io.metastore.operator.member.MemberReport;
import io.metastore.operator.reconcile.Finding;
import java.util.Optional;

/** Says whether the members would repair one of them. The rules and the work are theirs. */
final class Repairs {
    static final String CONDITION = "AutoRepair";

    private static final int VOTERS_MIN = 3;

    private Repairs() {}

    static Finding of(MetaStoreCluster cluster, Observation observation) {
        String byHand =
                "; to replace a member with wrong or damaged data, delete its claim and its pod, but only while the others have a healthy majority";
        if (!cluster.getSpec().repairs()) {
            return Finding.lacks(CONDITION, "Disabled", "spec.autoRepair is false" + byHand);
        }
        Optional<MemberReport> leader = observation.leader();
        if (leader.isEmpty() || observation.entries().isEmpty()) {
            return Finding.lacks(CONDITION, "NoQuorum", "nothing is repaired without a majority");
        }
        if (!leader.get().duties().canRepair()) {
            String text =
                    "repairs need a higher level: specify a newer image and finish the upgrade"
                            + byHand;
            return Finding.lacks(CONDITION, "LevelTooLow", text);
        }
        String obstacle = leader.get().duties().repairObstacle();
        if (!obstacle.isEmpty()) {
            return Finding.fails(CONDITION, "RepairRefused", obstacle);
        }
        if (observation.entries().get().stream().filter(entry -> !entry.learner()).count()
                < VOTERS_MIN) {
            return Finding.lacks(
                    CONDITION, "TooFewMembers", "repairs need at least three voting members");
        }
        return Finding.holds(
                CONDITION,
                "Enabled",
                "a member with wrong or damaged data is replaced by a fresh copy");
    }

    /**
     * The digest of a template as the planner sees it. The digest does not cover the setting for
     * repairs, so pods from an earlier operator are outdated only once the cluster can use it.
     */
    static String template(ObjectMeta metadata, boolean possible) {
        boolean lacking =
                possible
                        && !metadata.getAnnotations()
                                .containsKey(MemberProperties.REPAIR_ANNOTATION);
        return lacking ? "" : Observations.template(metadata);
    }
}
