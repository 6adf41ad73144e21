package io.metastore.tests.tools;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.net.URI;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that is started with neither an engine nor an address for its peers. */
@OnCluster(members = 1, storages = Storage.MEMORY, products = Product.METASTORE)
@Tag("operations")
final class PlainStartIT {
    private static final int KEYS = 30;
    private static final String VALUE =
            new String(new Random(1).ints(100_000, '!', '~').toArray(), 0, 100_000);
    private static final String TOO_SMALL = "--quota-backend-bytes=2000000";

    private final Path scratch;
    private final int port;
    private final String peerUrl;
    private Path data;

    PlainStartIT(Launcher launcher) {
        scratch = launcher.newDirectory();
        data = scratch.resolve("data");
        port = URI.create(launcher.freeUrl()).getPort();
        peerUrl = launcher.freeUrl();
    }

    @Test
    void the_engine_changes_only_if_the_user_says_so_and_the_data_fits() {
        try (var _ = start(peerUrl, "--storage=rocksdb");
                var client = new Client(port)) {
            for (int key = 0; key < KEYS; key++) {
                var request = put("k" + key, VALUE);
                Await.answer(() -> client.kv().put(request));
            }
            assertThat(run("snapshot save " + scratch.resolve("saved.db")).exitCode()).isZero();
        }
        assertThatMemoryIsRefused();
        assertThatItServesWith("rocksdb");
        assertThatMemoryIsRefused();
        try (var _ = start(peerUrl, "--storage=memory")) {
            Await.until(
                    "the database is gone",
                    Duration.ofSeconds(30),
                    () -> !data.resolve("member/state").toFile().exists());
        }
        assertThatItServesWith("memory");

        data = scratch.resolve("restored");
        Tool.succeed(
                scratch,
                "snapshot",
                "restore",
                scratch.resolve("saved.db").toString(),
                "--storage=rocksdb",
                "--data-dir=" + data,
                "--initial-cluster=default=" + peerUrl,
                "--initial-advertise-peer-urls=" + peerUrl);
        assertThatMemoryIsRefused();
        assertThatItServesWith("rocksdb");
    }

    @Test
    void a_member_that_could_not_connect_is_not_added() {
        String elsewhere = "member add b --learner --peer-urls=http://b.invalid:2380";
        try (var _ = start(peerUrl);
                var client = new Client(port)) {
            Await.answer(() -> client.kv().range(get("k")));
            assertThat(run(elsewhere).err()).contains("--listen-peer-urls");
        }
        data = scratch.resolve("named");
        try (var member = start(peerUrl.replace("127.0.0.1", "a.invalid"));
                var client = new Client(port)) {
            Await.answer(() -> client.kv().range(get("k")));
            assertThat(member.err()).doesNotContain("0.0.0.0");
            assertThat(run(elsewhere).err()).contains("--listen-peer-urls");
        }
    }

    private void assertThatMemoryIsRefused() {
        try (var member = start(peerUrl, "--storage=memory", TOO_SMALL)) {
            Tool refused = member.awaitEnd();
            assertThat(refused.exitCode()).isOne();
            assertThat(refused.err()).containsPattern("would take about [23].* in memory");
        }
    }

    private void assertThatItServesWith(String engine) {
        try (var member = start(peerUrl);
                var client = new Client(port)) {
            var last = Await.answer(() -> client.kv().range(get("k" + (KEYS - 1))));
            assertThat(last.getKvs(0).getValue().toStringUtf8()).isEqualTo(VALUE);
            assertThat(member.err().lines().findFirst().orElseThrow()).contains(engine);
            member.terminate();
            var _ = member.awaitEnd();
        }
    }

    private RunningTool start(String advertised, String... flags) {
        List<String> words = new ArrayList<>(List.of("server", "--port=" + port));
        words.addAll(List.of("--data-dir=" + data, "--initial-advertise-peer-urls=" + advertised));
        words.addAll(List.of(flags));
        return RunningTool.start(scratch, words.toArray(String[]::new));
    }

    private Tool run(String words) {
        return Tool.run(scratch, (words + " --endpoints=127.0.0.1:" + port).split(" ", -1));
    }
}
