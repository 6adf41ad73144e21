package io.metastore.tests.members;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Linearizable reads with a leader lease, and the effect of a returning member on the leader. */
@OnCluster(members = 3, storages = Storage.MIXED, products = Product.METASTORE)
@Tag("operations")
@Isolated("beside other clusters, a member can fall silent for longer than the election timeout")
final class ReadModeIT {
    private static final Duration ELECTION_MAX = Duration.ofSeconds(15);
    private static final Duration ATTEMPT = Duration.ofSeconds(1);
    private static final Duration AWAY = Duration.ofSeconds(4);
    private static final int ROUNDS = 20;

    private final Cluster cluster;

    ReadModeIT(Launcher launcher) {
        this.cluster = launcher.startOnce("--read-mode", "lease");
    }

    @Test
    void reads_by_lease_see_every_write_and_none_is_stale_after_a_sleep() {
        for (int i = 0; i < ROUNDS; i++) {
            String key = "lease " + i;
            Client writer = cluster.member(i % 3).client();
            Client reader = cluster.member((i + 1) % 3).client();
            Await.answer(() -> writer.kv().put(put(key, "v")));
            assertThat(Await.answer(() -> reader.kv().range(get(key))).getCount()).isOne();
        }
        Member old = cluster.leader();
        Await.answer(() -> old.client().kv().put(put("lease", "old")));
        Client other = cluster.followers().get(0).client();
        old.pause();
        try {
            Await.until(
                    "a write without it",
                    ELECTION_MAX,
                    () -> other.isWritten(ATTEMPT, "lease", "new"));
        } finally {
            old.resume();
        }
        Await.until("a read through the woken member", ELECTION_MAX, () -> isNew(old.client()));
    }

    @Test
    void a_follower_that_was_away_leaves_the_leader_in_peace() {
        Await.once("the leader stays", this::leadsOnWhenAFollowerReturns);
    }

    private boolean leadsOnWhenAFollowerReturns() {
        // The leader will need the other follower, which an earlier test may have paused.
        for (Member member : cluster.members()) {
            Await.answer(() -> member.client().kv().put(put("awake", "v")));
        }
        Member leader = cluster.leader();
        long term = leader.client().status().getRaftTerm();
        Member follower = cluster.followers().get(0);
        follower.pause();
        Await.pause(AWAY);
        follower.resume();
        Await.pause(AWAY);

        return cluster.leader() == leader
                && leader.client().status().getRaftTerm() == term
                && follower.client().status().getRaftTerm() == term;
    }

    private static String read(Client client) {
        return client.kv().range(get("lease")).getKvs(0).getValue().toStringUtf8();
    }

    /** Whether the read succeeds. If it does, it must include the write. */
    private static boolean isNew(Client client) {
        String value;
        try {
            value = read(client);
        } catch (StatusRuntimeException e) {
            return false;
        }
        assertThat(value).isEqualTo("new");
        return true;
    }
}
