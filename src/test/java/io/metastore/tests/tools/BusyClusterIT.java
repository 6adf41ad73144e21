package io.metastore.tests.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Members with the default timeouts get more requests than they can serve. */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("long")
@Isolated
final class BusyClusterIT {
    private final Launcher launcher;

    BusyClusterIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void the_leader_stays_under_full_load() {
        // Without compaction, a fast machine fills the quota before the load ends.
        Cluster cluster = launcher.start("--auto-compaction-retention", "2s");
        Member leader = cluster.leader();
        long term = leader.client().status().getRaftTerm();
        String load =
                "bench put --target all --clients 500 --value-size 2000 --duration 30s --endpoints "
                        + leader.clientUrl();

        Tool.succeed(launcher.newDirectory(), load.split(" ", -1));

        assertThat(cluster.leader().client().status().getRaftTerm()).isEqualTo(term);
    }
}
