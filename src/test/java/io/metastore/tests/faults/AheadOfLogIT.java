package io.metastore.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.SplitDisks;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.cluster.Tool;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * A member acknowledges writes while its log stalls, until its snapshot is ahead of that log. With
 * RocksDB, so is its state. Then the power fails: a follower's alone, or with a leader's that of
 * all.
 */
@Tag("power-loss")
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Isolated
final class AheadOfLogIT {
    private static final int WITH_ROCKSDB = 0;
    private static final int IN_MEMORY = 1;
    private static final int WRITERS = 4;
    private static final int WRITES_MIN = 20;
    private static final long FIRST_REVISION = 2;
    private static final Duration PROGRESS_MAX = Duration.ofSeconds(10);
    private static final Pattern LOG_END = Pattern.compile("entries \\d+ to (\\d+)");

    private final History history = new History();
    private final Cluster cluster;
    private final Launcher launcher;
    private final Member healthy;

    AheadOfLogIT(Launcher launcher) {
        cluster = launcher.prepare("--snapshot-count", "100");
        this.launcher = launcher;
        healthy = cluster.member(2);
    }

    @Test
    void nothing_acknowledged_is_lost() {
        cutPowerOf(WITH_ROCKSDB, IN_MEMORY);
    }

    @Test
    void the_same_holds_beside_a_member_of_the_release() {
        healthy.stayOnRelease();
        cutPowerOf(IN_MEMORY, WITH_ROCKSDB);
    }

    private void cutPowerOf(int follower, int leader) {
        List<SplitDisks> machines = SplitDisks.start(launcher, cluster);
        var check = new HistoryCheck(cluster, history, FIRST_REVISION);
        try (var observer = new Observer(cluster, Load.PREFIX, FIRST_REVISION)) {
            Leaders.appoint(cluster, healthy);
            cutPowerWhenAhead(machines.get(follower), List.of(machines.get(follower)));
            Leaders.appoint(cluster, cluster.member(leader));
            cutPowerWhenAhead(machines.get(leader), machines);
            check.verify(observer);
        }
        System.out.println(check.summary());
    }

    private void cutPowerWhenAhead(SplitDisks sick, List<SplitDisks> victims) {
        Member member = sick.member();
        var snapshots = new SnapshotFolder(member);
        try (var load = new Load(List.of(member), history, WRITERS)) {
            load.awaitProgress(WRITES_MIN, PROGRESS_MAX);
            sick.log().freeze();
            try {
                // Each writer may have an entry in the log that is not committed yet.
                long stored = cluster.leader().client().status().getRaftIndex() + WRITERS;
                Await.until(
                        "a snapshot beyond entry " + stored,
                        PROGRESS_MAX,
                        () -> snapshots.newestIndex() > stored);
                load.awaitProgress(WRITES_MIN, PROGRESS_MAX);
            } finally {
                SplitDisks.cutPower(victims);
            }
        }
        String report = Tool.METASTORE.run(List.of("check", member.dataDir().toString()));
        assertThat(report).contains("snapshot good", "state    good", "log      good");
        Matcher logEnd = LOG_END.matcher(report);
        assertThat(logEnd.find()).as(report).isTrue();
        assertThat(Long.parseLong(logEnd.group(1))).as(report).isLessThan(snapshots.newestIndex());
        cluster.start();
    }
}
