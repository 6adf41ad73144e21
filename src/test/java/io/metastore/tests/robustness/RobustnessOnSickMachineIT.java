package io.metastore.tests.robustness;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.SplitDisks;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import io.metastore.tests.robustness.nemesis.SickMachine;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * The same as {@link RobustnessIT}, but disks stall and lose their power, and leaders are killed.
 * The members connect directly, because only then does the port of a dead leader refuse.
 */
@Tag("stalls")
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Isolated
final class RobustnessOnSickMachineIT {
    private final Launcher launcher;
    private final Cluster cluster;

    RobustnessOnSickMachineIT(Launcher launcher) {
        this.launcher = launcher;
        this.cluster = launcher.prepare("--snapshot-count", "50");
    }

    @Test
    void clients_are_told_nothing_but_the_truth_and_the_cluster_heals() {
        run("history");
    }

    @Test
    void the_same_holds_beside_a_member_of_the_release() {
        cluster.member(2).stayOnRelease();
        run("history-with-release");
    }

    private void run(String folder) {
        List<SplitDisks> machines = SplitDisks.start(launcher, cluster);
        new RandomRun(cluster).execute(launcher.logs().resolve(folder), new SickMachine(machines));
    }
}
