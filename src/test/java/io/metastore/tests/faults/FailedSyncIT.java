package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.LoopDisk;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Setup;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/**
 * After a failed sync, Linux keeps the bytes in its cache, and later syncs succeed without writing
 * them. A member that restarts reads them, but finds them gone after a reboot.
 */
@Tag("power-loss")
@Execution(ExecutionMode.SAME_THREAD)
final class FailedSyncIT {
    private static final int DISK_MEGABYTES = 512;

    private static final int LARGE_BYTES = 1_200_000;

    /** Far more than ext4 sets aside for a file. Such blocks stay in the pool, and take writes. */
    private static final int LARGE_PUTS = 30;

    @ParameterizedTest
    @CsvSource({"MEMORY", "ROCKSDB"})
    void what_a_member_serves_after_a_failed_sync_outlasts_a_reboot(Storage storage) {
        var setup = new Setup(Product.METASTORE, storage, 1);
        try (var launcher = new Launcher(setup, "FailedSyncIT-" + storage)) {
            Cluster cluster = launcher.prepare();
            Member member = cluster.member(0);
            Client client = member.client();
            try (var disk = LoopDisk.thin(member.dataDir(), DISK_MEGABYTES)) {
                cluster.start();
                client.kv().put(put("key/before", "v"));
                assertThat(member.dataDir().resolve("member/log/segments")).exists();

                disk.exhaustPool();
                int acknowledged = putUntilOneFails(client);
                assertThat(member.awaitExit()).isNotZero();
                assertThat(member.log().sinceMark()).contains("cannot write the log");
                disk.refillPool();
                cluster.start();
                client.kv().put(put("key/after", "v"));
                List<KeyValue> served = keys(client);
                disk.cutPower();
                member.kill();
                disk.remount();

                Tool.METASTORE.run(List.of("check", member.dataDir().toString()));
                cluster.start();
                assertThat(keys(client)).hasSizeGreaterThanOrEqualTo(2).isEqualTo(served);
                assertThat(versionOfLargeKey(served)).isBetween(acknowledged, acknowledged + 1);
            }
        }
    }

    /** Returns how many puts have succeeded. */
    private static int putUntilOneFails(Client client) {
        for (int puts = 0; puts < LARGE_PUTS; puts++) {
            try {
                client.kv().put(put("key/large", "x".repeat(LARGE_BYTES)));
            } catch (StatusRuntimeException _) {
                return puts;
            }
        }
        throw new AssertionError("no put has failed, although the disk has no blocks left");
    }

    private static int versionOfLargeKey(List<KeyValue> keys) {
        return keys.stream()
                .filter(key -> key.getKey().toStringUtf8().equals("key/large"))
                .mapToInt(key -> (int) key.getVersion())
                .sum();
    }

    private static List<KeyValue> keys(Client client) {
        return Await.answer(() -> client.kv().range(prefix("key/").build())).getKvsList();
    }
}
