package io.metastore.tests.tools;

import static io.metastore.tests.client.Requests.compact;
import static io.metastore.tests.client.Requests.delete;
import static io.metastore.tests.client.Requests.deletePrefix;
import static io.metastore.tests.client.Requests.grant;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.nio.file.Path;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** {@code undo} needs nothing that an unchanged etcd lacks. */
@OnCluster(members = 1, storages = Storage.MEMORY)
@Tag("older-etcd")
@Tag("operations")
@Tag("with-etcd")
final class UndoIT {
    private static final String NAMESPACE = "/registry/namespaces/shop";
    private static final String CARD = "/registry/secrets/shop/card";

    private final Path scratch;
    private final Cluster cluster;
    private final Client client;

    UndoIT(Launcher launcher) {
        scratch = launcher.newDirectory();
        cluster = launcher.start();
        client = cluster.client();
    }

    @Test
    void keys_and_a_namespace_come_back_from_the_history_and_from_a_backup() {
        String location = scratch.resolve("location").toString();
        String backup = "--backup=" + location;
        try (var agent = new Agent(scratch, Map.of(), cluster, location)) {
            agent.awaitBase();
            client.kv().put(put("/config/a", "1"));
            client.kv().put(put("/config/b", "2", client.lease().leaseGrant(grant(3600)).getID()));
            client.kv().put(put(NAMESPACE, "{}"));
            client.kv().put(put(CARD, "k8s:enc:aescbc:v1:one:a"));
            client.kv().put(put("/registry/secrets/other/card", "k8s:enc:aescbc:v1:one:b"));
            List<KeyValue> before = contents();

            long deletion = deleteBoth();
            assertThat(undo("/config/").err()).contains("--before " + deletion);
            assertThat(undo("/config/", "--yes", "--before=" + deletion).err())
                    .contains("2 keys restored");
            assertThat(undo("--namespace=shop", "--yes").err()).contains("2 keys restored");
            assertThat(contents()).isEqualTo(before);

            agent.awaitNow();
            Instant good = Instant.now().plusSeconds(1).truncatedTo(ChronoUnit.SECONDS);
            agent.await("restorable_timestamp_seconds", good.toEpochMilli() / 1e3);
            long last = deleteBoth() + 3;
            agent.await("restorable_revision", (double) last);
            client.kv().compact(compact(last));
            assertThat(undo("/config/", "--yes", backup, "--before=" + good).err())
                    .contains("using the backup");
            assertThat(undo("--namespace=shop", "--yes", backup).err())
                    .contains("has been compacted");
            assertThat(contents()).isEqualTo(before);

            client.kv().deleteRange(deletePrefix("/registry/secrets/"));
            assertThat(undo("--namespace=shop", "--dry-run", backup).out())
                    .startsWith("! " + CARD + " (encryption");
        }
    }

    /** Deletes the folder and the namespace in four revisions, and returns the first. */
    private long deleteBoth() {
        long first = client.kv().deleteRange(deletePrefix("/config/")).getHeader().getRevision();
        client.kv()
                .put(
                        put(
                                NAMESPACE,
                                "{\"metadata\":{\"deletionTimestamp\":\"2020-01-05T09:41:03Z\"}}"));
        client.kv().deleteRange(delete(CARD));
        client.kv().deleteRange(delete(NAMESPACE));
        return first;
    }

    private List<KeyValue> contents() {
        return Dump.keys(client, 0).stream()
                .map(
                        key ->
                                key.toBuilder()
                                        .clearCreateRevision()
                                        .clearModRevision()
                                        .clearVersion()
                                        .build())
                .toList();
    }

    private Tool undo(String... arguments) {
        var command =
                Stream.of(
                        "undo",
                        "--endpoints=" + cluster.member(0).clientUrl(),
                        "--dial-timeout=60s",
                        "--command-timeout=60s");
        return Tool.succeed(
                scratch, Stream.concat(command, Stream.of(arguments)).toArray(String[]::new));
    }
}
