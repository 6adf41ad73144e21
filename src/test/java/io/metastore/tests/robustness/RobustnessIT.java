package io.metastore.tests.robustness;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.robustness.nemesis.Cut;
import io.metastore.tests.robustness.nemesis.Kill;
import io.metastore.tests.robustness.nemesis.ReadReplica;
import io.metastore.tests.robustness.nemesis.Replacement;
import io.metastore.tests.robustness.nemesis.Standstill;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/**
 * Causes faults of all kinds for some time. All responses to clients must be correct, and the
 * cluster must recover on its own. {@code -De2e.seconds=N} sets the duration, and {@code
 * -De2e.seed=S} repeats the random choices.
 */
@Tag("faults")
@Tag("first-steps")
@OnCluster(members = 3)
@Tag("seeded")
final class RobustnessIT {
    private final Launcher launcher;

    RobustnessIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void clients_are_told_nothing_but_the_truth_and_the_cluster_heals() {
        Cluster cluster = launcher.prepareInNetwork(ReadReplica.ROOM);
        cluster.start();
        RandomRun run = new RandomRun(cluster);
        if (cluster.setup().product() == Product.METASTORE) {
            run.include(ReadReplica.join(launcher, cluster));
        }
        run.execute(
                launcher.logs().resolve("history"),
                new Kill(),
                new Standstill(),
                new Cut(),
                new Replacement(launcher));
        cluster.close();
    }
}
