package io.metastore.tests.tools;

import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.nio.file.Path;
import java.time.Duration;
import java.util.HashMap;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A continuous backup in a real S3 server. */
@OnCluster(products = Product.METASTORE, storages = Storage.MIXED, members = 3)
@Tag("s3")
final class ContinuousS3IT {
    private static final String LOCATION = "s3://" + Minio.BUCKET + "/prod";

    private final Launcher launcher;

    ContinuousS3IT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void nothing_is_lost_when_s3_an_agent_and_the_leader_fail() {
        Path scratch = launcher.newDirectory();
        Cluster cluster = launcher.start();
        Client client = cluster.followers().get(0).client();
        try (Minio minio = Minio.start(scratch)) {
            Map<String, String> environment = new HashMap<>(minio.environment());
            environment.put("AWS_EC2_METADATA_DISABLED", "true");
            try (var first = new Agent(scratch, environment, cluster, LOCATION);
                    var second = new Agent(scratch, environment, cluster, LOCATION)) {
                first.awaitNow();
                second.awaitNow();
                Await.until(
                        "one agent stands by",
                        Duration.ofSeconds(60),
                        () -> first.metric("writing") + second.metric("writing") == 1);
                Agent writer = first.metric("writing") == 1 ? first : second;
                Agent other = writer == first ? second : first;
                client.kv().put(put("a", "1"));
                writer.close();
                client.kv().put(put("b", "2"));
                other.await("writing", 1);
                other.awaitNow();

                minio.close();
                client.kv().put(put("c", "3"));
                client.kv().put(put("d", "4"));
                other.await("failures_total", other.metric("failures_total") + 1);
                other.await("spool_bytes", other.metric("spool_bytes") + 50_000);
                // From here on, only the spool has the revisions.
                client.kv().compact(compact(client.revision()));
                client.kv().put(put("e", "5"));
                minio.restart();
                other.awaitNow();

                cluster.leader().kill();
                // On a busy machine, the member of the first client may have become the leader.
                Client survivor = cluster.living().get(0).client();
                Await.answer(() -> survivor.kv().put(put("f", "6")));
                other.awaitNow();
                assertThat(other.metric("gaps_total")).as(other.log()).isZero();
            }
            Tool exported =
                    Tool.run(
                            scratch,
                            environment,
                            "export",
                            "--backup",
                            LOCATION,
                            "--to-revision=4");
            assertThat(exported.out().lines())
                    .as("%s", exported)
                    .hasSize(3)
                    .endsWith("{\"key\":\"c\",\"value\":\"3\"}");
            Tool restored =
                    Tool.run(
                            scratch,
                            environment,
                            "snapshot",
                            "restore",
                            LOCATION,
                            "--data-dir=" + scratch.resolve("new"));
            assertThat(restored.out()).as("%s", restored).startsWith("Restored 6 keys");

            String first = "prod/segments/000000000001";
            assertThat(minio.holds(first)).isTrue();
            try (var agent =
                    new Agent(
                            scratch,
                            environment,
                            cluster,
                            LOCATION,
                            "--base-every=1s",
                            "--keep=1s")) {
                agent.awaitBase();
                Await.until(
                        "old files are deleted", Duration.ofMinutes(1), () -> !minio.holds(first));
            }
            Tool listed = Tool.run(scratch, environment, "backup", "list", LOCATION);
            assertThat(listed.exitCode()).as("%s", listed).isZero();
            assertThat(listed.out()).startsWith("timeline 1: ");
        }
    }
}
