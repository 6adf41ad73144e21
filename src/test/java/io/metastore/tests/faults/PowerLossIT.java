package io.metastore.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.api.mvccpb.Event;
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
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.Base64;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Execution;
import org.junit.jupiter.api.parallel.ExecutionMode;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * All members lose their power at once, under load and with frequent snapshots. Each has a disk of
 * its own, which loses what has not been synced. {@code -De2e.cuts=N} sets the number of cuts.
 */
@Tag("power-loss")
@Execution(ExecutionMode.SAME_THREAD)
final class PowerLossIT {
    private static final int CUTS = Integer.getInteger("e2e.cuts", 3);
    private static final long SEED = Long.getLong("e2e.seed", System.nanoTime());
    private static final int DISK_MEGABYTES = 1024;
    private static final int WRITERS = 8;
    private static final int NOISE_BYTES = 1500;
    private static final String VALUE_FILE = "[0-9]+\\.values";
    private static final int WRITES_MIN = 200;
    private static final int ALIVE_MILLIS_MAX = 600;
    private static final long FIRST_REVISION = 2;
    private static final Duration PROGRESS_MAX = Duration.ofSeconds(30);

    private final Random random = new Random(SEED);
    private final History history = new History();
    private final List<LoopDisk> disks = new ArrayList<>();
    private Launcher launcher;
    private Cluster cluster;

    private void start(Storage storage, int members, String name) {
        var setup = new Setup(Product.METASTORE, storage, members);
        launcher = new Launcher(setup, name + "-" + setup.directory());
        cluster = launcher.prepare("--snapshot-count", "50");
        cluster.members().forEach(each -> disks.add(new LoopDisk(each.dataDir(), DISK_MEGABYTES)));
        cluster.start();
    }

    @AfterEach
    void removeDisksAndMembers() {
        disks.forEach(LoopDisk::close);
        launcher.close();
    }

    @ParameterizedTest
    @CsvSource({"MEMORY, 1", "ROCKSDB, 1", "MEMORY, 3", "ROCKSDB, 3"})
    void directories_are_good_and_nothing_acknowledged_is_lost(Storage storage, int members) {
        start(storage, members, "PowerLossIT");
        var check = new HistoryCheck(cluster, history, FIRST_REVISION);
        try (var observer = new Observer(cluster, Load.PREFIX, FIRST_REVISION)) {
            try (var load = new Load(cluster.members(), history, WRITERS, PowerLossIT::noise)) {
                for (int cut = 0; cut < CUTS; cut++) {
                    cutPowerUnder(load);
                    cluster.members().parallelStream().forEach(PowerLossIT::assertGood);
                    cluster.start();
                }
                load.awaitProgress(20, PROGRESS_MAX);
            }
            assertThat(lost()).as("acknowledged, but lost; seed " + SEED).isEmpty();
            check.verify(observer);
            if (storage == Storage.ROCKSDB) {
                assertThat(new EngineFiles(cluster.member(0)).largest(VALUE_FILE)).isNotEmptyFile();
            }
        }
        System.out.println("seed " + SEED + ", " + CUTS + " cuts: " + check.summary());
    }

    /** The control: without it, a disk that loses nothing would pass the test above. */
    @Test
    void a_member_whose_syncs_do_nothing_loses_acknowledged_writes() {
        start(Storage.MEMORY, 1, "PowerLossIT-control");
        Member member = cluster.member(0);
        member.stop();
        disks.get(0).ignoreSyncs(member.dataDir().resolve("member"));
        cluster.start();
        try (var load = new Load(cluster, history, WRITERS)) {
            cutPowerUnder(load);
        }

        cluster.start();

        assertThat(lost()).isNotEmpty();
    }

    /** The control for value files: what a missing sync or an early deletion would leave. */
    @ParameterizedTest
    @ValueSource(booleans = {false, true})
    void a_value_file_that_has_lost_bytes_or_its_name_is_found(boolean deleted) {
        start(Storage.ROCKSDB, 1, "PowerLossIT-values");
        Member member = cluster.member(0);
        try (var load = new Load(cluster.members(), history, WRITERS, PowerLossIT::noise)) {
            load.awaitProgress(WRITES_MIN, PROGRESS_MAX);
        }
        member.stop();
        Path file = new EngineFiles(member).largest(VALUE_FILE);
        if (deleted) {
            EngineFiles.delete(file);
        } else {
            EngineFiles.cut(file);
        }

        assertThatThrownBy(() -> assertGood(member))
                .hasMessageContaining(file.getFileName().toString());
        member.start();
        assertThat(member.awaitExit()).isNotZero();
        assertThat(member.log().sinceMark()).contains(file.getFileName().toString(), "damaged");
    }

    /** RocksDB keeps values that are this large and do not compress in value files. */
    private static String noise(int number) {
        byte[] bytes = new byte[NOISE_BYTES];
        new Random(number).nextBytes(bytes);
        return " " + Base64.getEncoder().encodeToString(bytes);
    }

    private void cutPowerUnder(Load load) {
        load.awaitProgress(WRITES_MIN, PROGRESS_MAX);
        Await.pause(Duration.ofMillis(random.nextInt(ALIVE_MILLIS_MAX)));
        LoopDisk.cutPower(disks);
        cluster.members().forEach(Member::kill);
        disks.forEach(LoopDisk::remount);
    }

    private static void assertGood(Member member) {
        assertThat(Tool.METASTORE.run(List.of("check", member.dataDir().toString())))
                .contains("snapshot good", "state    good", "log      good");
    }

    /** The acknowledged writes that are not in the history at their revisions. */
    private Map<Write, Long> lost() {
        Client client = cluster.client();
        long last = Await.answer(client::revision);
        Map<Write, Long> lost = new HashMap<>(history.acknowledged());
        if (last >= FIRST_REVISION) {
            for (Event event : Observer.replay(client, Load.PREFIX, FIRST_REVISION, last)) {
                var kv = event.getKv();
                var write = new Write(kv.getKey().toStringUtf8(), kv.getValue().toStringUtf8());
                lost.remove(write, kv.getModRevision());
            }
        }
        return lost;
    }
}
