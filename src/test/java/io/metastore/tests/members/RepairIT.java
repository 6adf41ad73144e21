package io.metastore.tests.members;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static io.metastore.tests.members.Changes.added;
import static io.metastore.tests.members.Changes.members;
import static io.metastore.tests.members.Changes.removed;
import static io.metastore.tests.members.Changes.retried;
import static io.metastore.tests.members.Changes.update;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Dump;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Folders;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.List;
import org.junit.jupiter.api.MethodOrderer;
import org.junit.jupiter.api.Order;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestMethodOrder;

/**
 * Repairs after the loss of one machine, the loss of all but one, or a change of address. The same
 * members live through all of it, because starting them takes most of the time.
 */
@TestMethodOrder(MethodOrderer.OrderAnnotation.class)
@OnCluster(
        members = 3,
        storages = {Storage.MEMORY, Storage.MIXED})
@Tag("long")
final class RepairIT {
    private static final int KEYS = 300;
    private static final Duration CATCH_UP_MAX = Duration.ofSeconds(60);
    private static final Duration ATTEMPT = Duration.ofSeconds(2);

    private final Launcher launcher;

    RepairIT(Launcher launcher) {
        this.launcher = launcher;
    }

    /** The members of the test before, or new ones. */
    private Cluster start() {
        Cluster cluster =
                launcher.startOnce("--snapshot-count", "100", "--snapshot-catchup-entries", "10");
        cluster.start();
        return cluster;
    }

    @Test
    @Order(1)
    void a_member_moves_to_another_peer_address() {
        Cluster cluster = start();
        Member moving = cluster.member(2);
        Client client = cluster.client();
        long id = moving.client().memberId();
        String place = launcher.freeUrl();

        retried(() -> update(client, id, place));
        moving.stop();
        moving.start("--listen-peer-urls", place);
        moving.awaitReady();

        Await.answer(() -> client.kv().put(put("moved", "v")));
        assertThat(count(moving.client(), "moved")).isEqualTo(1);
        assertThat(members(moving.client()))
                .filteredOn(member -> member.getID() == id)
                .singleElement()
                .satisfies(member -> assertThat(member.getPeerURLsList()).containsExactly(place));
        // The others reach it at the new address, even after all members have restarted.
        cluster.members().forEach(Member::kill);
        cluster.members().stream().filter(member -> member != moving).forEach(Member::start);
        moving.start("--listen-peer-urls", place);
        cluster.members().forEach(Member::awaitReady);
        assertThat(count(moving.client(), "moved")).isEqualTo(1);
    }

    /** It also returns to its first address. */
    @Test
    @Order(2)
    void a_member_whose_disk_is_gone_comes_back_as_a_new_one() {
        Cluster cluster = start();
        write(cluster.client(), "before");
        Member lost = cluster.member(2);
        long lostId = lost.client().memberId();
        lost.kill();
        Folders.delete(lost.dataDir());

        lost.start();
        assertThat(lost.awaitExit()).as("it must not begin anew").isNotZero();
        Client client = cluster.client();
        removed(client, lostId);
        Folders.delete(lost.dataDir());
        long newId = added(client, lost.peerUrl(), false);
        lost.start("--initial-cluster-state", "existing");
        lost.awaitReady();

        assertThat(lost.client().memberId()).isEqualTo(newId).isNotEqualTo(lostId);
        assertSame(lost.client(), client);
        // The new member counts: the cluster tolerates the failure of another one.
        cluster.member(1).kill();
        Await.until("a write", CATCH_UP_MAX, () -> lost.client().isWritten(ATTEMPT, "again", "v"));
    }

    @Test
    @Order(3)
    void one_of_three_goes_on_alone_and_grows_again() {
        Cluster cluster = start();
        write(cluster.client(), "alone");
        Member survivor = cluster.leader();
        long id = survivor.client().memberId();
        long clusterId = clusterId(survivor.client());
        cluster.members().forEach(Member::kill);

        survivor.start("--force-new-cluster");
        survivor.awaitReady();
        Client client = survivor.client();
        assertThat(members(client)).hasSize(1);
        assertThat(client.memberId()).isEqualTo(id);
        assertThat(clusterId(client)).isEqualTo(clusterId);
        assertThat(count(client, "alone/" + lastKept())).isEqualTo(1);
        write(client, "after");
        survivor.stop();
        // The flag may remain in the settings of the service.
        survivor.start("--force-new-cluster");
        survivor.awaitReady();
        assertThat(members(client)).hasSize(1);

        Member next = launcher.prepareJoiner("next", List.of(survivor));
        added(client, next.peerUrl(), false);
        next.start();
        next.awaitReady();
        assertThat(count(next.client(), "after/0")).isEqualTo(1);
        assertSame(next.client(), client);
    }

    /**
     * etcd discards entries that the surviving member does not know to be committed, even if they
     * were acknowledged.
     */
    private int lastKept() {
        return launcher.setup().product() == Product.METASTORE ? KEYS - 1 : KEYS / 2;
    }

    private static void write(Client client, String prefix) {
        for (int i = 0; i < KEYS; i++) {
            PutRequest put = put(prefix + "/" + i, "value");
            Await.answer(() -> client.kv().put(put));
        }
    }

    private static long count(Client client, String key) {
        return Await.answer(() -> client.kv().range(get(key))).getCount();
    }

    private static void assertSame(Client one, Client other) {
        long revision = other.revision();
        assertThat(one.revision()).isEqualTo(revision);
        assertThat(Dump.hash(one, revision)).isEqualTo(Dump.hash(other, revision));
    }

    private static long clusterId(Client client) {
        return client.status().getHeader().getClusterId();
    }
}
