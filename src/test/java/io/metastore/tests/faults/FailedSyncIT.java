package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.prefix;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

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

    /** More than the zeros at the end of the log, and the blocks that ext4 has set aside for it. */
    private static final int LARGE_BYTES = 1_200_000;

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
                assertThatThrownBy(
                                () -> client.kv().put(put("key/failed", "x".repeat(LARGE_BYTES))))
                        .isInstanceOf(StatusRuntimeException.class);
                assertThat(member.awaitExit()).isNotZero();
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
            }
        }
    }

    private static List<KeyValue> keys(Client client) {
        return Await.answer(() -> client.kv().range(prefix("key/").build())).getKvsList();
    }
}
