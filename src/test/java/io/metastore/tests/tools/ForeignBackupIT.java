package io.metastore.tests.tools;

import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.disk.DirectoryTree;
import io.metastore.tests.client.Dump;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Clusters with the same flags have the same ID, and only their lineages tell them apart. */
@OnCluster(members = 1, products = Product.METASTORE, storages = Storage.MEMORY)
@Tag("operations")
final class ForeignBackupIT {
    @Test
    void undo_refuses_the_backup_of_a_cluster_with_the_same_id(Launcher launcher)
            throws IOException {
        Path scratch = launcher.newDirectory();
        Cluster cluster = launcher.start();
        String location = scratch.resolve("predecessor").toString();
        long revision;
        try (var agent = new Agent(scratch, Map.of(), cluster, location)) {
            agent.awaitBase();
            revision =
                    cluster.client()
                            .kv()
                            .put(put("/config/a", "foreign"))
                            .getHeader()
                            .getRevision();
            agent.await("restorable_revision", (double) revision);
        }
        cluster.member(0).stop();
        DirectoryTree.delete(cluster.member(0).dataDir());
        cluster.start();

        Tool refused =
                Tool.run(
                        scratch,
                        "undo",
                        "/config/",
                        "--yes",
                        "--rev=" + revision,
                        "--backup=" + location,
                        "--endpoints=" + cluster.member(0).clientUrl(),
                        "--dial-timeout=60s",
                        "--command-timeout=60s");

        assertThat(refused.err()).contains("nothing was changed", "--other-cluster");
        assertThat(Dump.keys(cluster.client(), 0)).isEmpty();
    }
}
