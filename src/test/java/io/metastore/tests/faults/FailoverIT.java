package io.metastore.tests.faults;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/**
 * Kills the leader of three members under load. If a real etcd is selected too, the output contains
 * the times of both. The limits only apply to MetaStore, because etcd's elections may need a second
 * attempt. {@code -De2e.rounds=20} runs more rounds.
 */
@Isolated("it judges how long things take")
@OnCluster(
        members = 3,
        storages = {Storage.MEMORY, Storage.MIXED})
@Tag("long")
final class FailoverIT {
    private static final int KILLS = Integer.getInteger("e2e.rounds", 2);
    private static final int WRITERS = 4;
    private static final Duration GAP_MAX = Duration.ofSeconds(3);
    private static final Duration MEDIAN_MAX = Duration.ofSeconds(2);

    /** A median of fewer values is meaningless. */
    private static final int KILLS_FOR_MEDIAN = 10;

    private static final Duration PROGRESS_MAX = Duration.ofSeconds(20);
    private static final Duration ATTEMPT = Duration.ofMillis(200);

    private final Launcher launcher;

    FailoverIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void writes_go_on_soon_after_the_leader_was_killed() {
        Cluster cluster = launcher.start();
        List<Long> gapsMillis = new ArrayList<>();
        try (Load load = new Load(cluster, new History(), WRITERS)) {
            for (int kill = 0; kill < KILLS; kill++) {
                Await.once(
                        "writes go on within " + GAP_MAX,
                        () -> {
                            Duration gap = failOver(cluster, load);
                            gapsMillis.add(gap.toMillis());
                            return !hasLimits() || gap.compareTo(GAP_MAX) < 0;
                        });
            }
        }
        long median = gapsMillis.stream().sorted().toList().get(gapsMillis.size() / 2);
        System.out.printf(
                "failover of %s: median %d ms of %d rounds, each in ms: %s%n",
                cluster, median, gapsMillis.size(), gapsMillis);
        if (hasLimits() && KILLS >= KILLS_FOR_MEDIAN) {
            assertThat(median).isLessThan(MEDIAN_MAX.toMillis());
        }
    }

    private boolean hasLimits() {
        return launcher.setup().product() == Product.METASTORE;
    }

    private static Duration failOver(Cluster cluster, Load load) {
        load.awaitProgress(50, PROGRESS_MAX);
        Member leader = cluster.leader();
        List<Member> rest = cluster.followers();
        leader.kill();
        Duration gap = untilWritten(rest);
        System.out.printf("writes went on after %d ms%n", gap.toMillis());
        cluster.start();
        return gap;
    }

    /** The time until the first write that was sent after this call is acknowledged. */
    private static Duration untilWritten(List<Member> members) {
        long start = System.nanoTime();
        int[] attempt = {0};
        Await.until(
                "a write after the kill",
                PROGRESS_MAX,
                () ->
                        members.get(attempt[0]++ % members.size())
                                .client()
                                .isWritten(ATTEMPT, "failover", "v"));
        return Duration.ofNanos(System.nanoTime() - start);
    }
}
