package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.client.Requests.watchPrefix;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.WatchStream;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** The port of a killed leader refuses. A long election timeout shows who has waited for it. */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("sick-member")
@Isolated
final class KilledLeaderIT {
    private static final Duration ELECTION_TIMEOUT = Duration.ofSeconds(6);

    private final Cluster cluster;
    private final Member leader;

    KilledLeaderIT(Launcher launcher) {
        cluster = launcher.prepare("--election-timeout", "" + ELECTION_TIMEOUT.toMillis());
        leader = cluster.member(2);
    }

    @Test
    void the_others_elect_at_once() {
        Await.once("a write succeeds long before the election timeout", this::isReplacedEarly);
    }

    @Test
    void they_wait_for_a_leader_that_reads_by_lease() {
        leader.start("--read-mode", "lease");

        assertThat(isReplacedEarly()).isFalse();
    }

    @Test
    void they_replace_a_leader_of_the_release_at_once() {
        leader.stayOnRelease();

        Await.once("a write succeeds long before the election timeout", this::isReplacedEarly);
    }

    @Test
    void they_wait_for_a_leader_of_the_release_that_reads_by_lease() {
        leader.startRelease("--read-mode", "lease");

        assertThat(isReplacedEarly()).isFalse();
    }

    /**
     * The watches of the dead leader arrive at the others during the election. An API server lists
     * everything again if they are refused.
     */
    @Test
    void they_accept_watches_that_require_a_leader_meanwhile() {
        Client survivor = startAndWrite();
        var replaced = CompletableFuture.runAsync(() -> isReplacedEarly(survivor));
        try {
            do {
                try (WatchStream watch = survivor.requiringLeader().watch()) {
                    assertThat(watch.create(watchPrefix("leader").build()).getCanceled()).isFalse();
                }
            } while (!replaced.isDone());
        } finally {
            replaced.join();
        }
    }

    private boolean isReplacedEarly() {
        return isReplacedEarly(startAndWrite());
    }

    /** Returns a client of a follower. */
    private Client startAndWrite() {
        cluster.start();
        Leaders.appoint(cluster, leader);
        for (Member member : cluster.members()) {
            Await.answer(() -> member.client().kv().put(put("leader", "alive")));
        }
        return cluster.client();
    }

    private boolean isReplacedEarly(Client survivor) {
        leader.kill();
        boolean early = survivor.isWritten(ELECTION_TIMEOUT.dividedBy(2), "leader", "killed");
        Await.answer(() -> survivor.kv().put(put("leader", "replaced")));
        return early;
    }
}
