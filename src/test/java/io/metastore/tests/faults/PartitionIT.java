package io.metastore.tests.faults;

import static io.metastore.tests.client.Requests.get;
import static io.metastore.tests.client.Requests.put;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.tests.client.Await;
import io.metastore.tests.client.Client;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.cluster.Network;
import io.metastore.tests.cluster.Storage;
import io.metastore.tests.junit.OnCluster;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.parallel.Isolated;

/** Links between members are cut in one or both directions, and restored. */
@OnCluster(members = 3, storages = Storage.MIXED)
@Tag("tenant-long")
@Tag("real-time")
@Isolated("beside other clusters, a garbage collection can outlast the election timeout")
final class PartitionIT {
    private static final Duration ELECTION_MAX = Duration.ofSeconds(20);
    private static final Duration ATTEMPT = Duration.ofSeconds(1);

    /** Several election timeouts, so that an isolated member has tried to become leader. */
    private static final int ATTEMPTS_WHILE_CUT = 6;

    private final Cluster cluster;
    private final Network network;

    PartitionIT(Launcher launcher) {
        this.cluster = launcher.startOnceInNetwork();
        this.network = cluster.network();
    }

    @AfterEach
    void heal() {
        network.heal();
    }

    /** The result of a linearizable read, or empty if it fails. */
    private static Optional<String> read(Client client, String key) {
        try {
            RangeResponse response = client.withDeadline(ATTEMPT).kv().range(get(key));
            return Optional.of(
                    response.getCount() == 0 ? "" : response.getKvs(0).getValue().toStringUtf8());
        } catch (StatusRuntimeException e) {
            return Optional.empty();
        }
    }

    private static StatusResponse status(Member member) {
        return member.client().status();
    }

    @Test
    void a_leader_that_is_cut_off_reads_nothing_stale_and_acknowledges_nothing() {
        Member old = cluster.leader();
        Client other = cluster.followers().get(0).client();
        Await.answer(() -> old.client().kv().put(put("cut", "before")));
        network.isolate(old);
        Await.until(
                "a write without it", ELECTION_MAX, () -> other.isWritten(ATTEMPT, "cut", "after"));

        for (int i = 0; i < ATTEMPTS_WHILE_CUT; i++) {
            assertThat(read(old.client(), "cut")).isEmpty();
            assertThat(old.client().isWritten(ATTEMPT, "cut-off", "alone " + i)).isFalse();
        }
        network.heal();
        Await.until(
                "the old leader reads again",
                ELECTION_MAX,
                () -> {
                    Optional<String> answer = read(old.client(), "cut");
                    assertThat(answer.orElse("after")).isEqualTo("after");
                    return answer.isPresent();
                });
    }

    @Test
    void a_follower_that_returns_does_not_disturb_the_leader() {
        Await.once("the leader stays", this::leadsOnWhenAFollowerReturns);
    }

    private boolean leadsOnWhenAFollowerReturns() {
        awaitAllWrite();
        Member leader = cluster.leader();
        Member away = cluster.followers().get(0);
        long term = status(leader).getRaftTerm();
        network.isolate(away);
        boolean served = true;
        for (int i = 0; i < ATTEMPTS_WHILE_CUT; i++) {
            assertThat(away.client().isWritten(ATTEMPT, "away", "v")).isFalse();
            served &= leader.client().isWritten(ATTEMPT, "stay", "v" + i);
        }
        network.heal();
        Await.until(
                "the one that was away writes",
                ELECTION_MAX,
                () -> away.client().isWritten(ATTEMPT, "away", "w"));
        return served && leadsOn(leader, term);
    }

    /** A member that an earlier test has cut off may still be connecting. */
    private void awaitAllWrite() {
        for (Member member : cluster.members()) {
            Await.until(
                    member.name() + " writes",
                    ELECTION_MAX,
                    () -> member.client().isWritten(ATTEMPT, "healed", "v"));
        }
    }

    /** Whether all members still follow the leader in its term. */
    private boolean leadsOn(Member leader, long term) {
        long id = leader.client().memberId();
        return cluster.members().stream()
                .map(PartitionIT::status)
                .allMatch(status -> status.getRaftTerm() == term && status.getLeader() == id);
    }

    @Test
    void a_follower_that_does_not_hear_the_leader_does_not_depose_it() {
        Await.once("the leader stays", this::leadsOnWhenAFollowerIsDeaf);
    }

    private boolean leadsOnWhenAFollowerIsDeaf() {
        awaitAllWrite();
        Member leader = cluster.leader();
        Member deaf = cluster.followers().get(0);
        long term = status(leader).getRaftTerm();
        network.cut(leader, deaf);
        boolean served = true;
        for (int i = 0; i < ATTEMPTS_WHILE_CUT; i++) {
            Await.pause(ATTEMPT);
            served &= leader.client().isWritten(ATTEMPT, "deaf", "v" + i);
        }
        network.healAnew();
        Await.until(
                "the deaf one writes",
                ELECTION_MAX,
                () -> deaf.client().isWritten(ATTEMPT, "deaf", "w"));
        return served && leadsOn(leader, term);
    }

    @Test
    void a_leader_that_hears_nobody_makes_room_for_another() {
        Member deaf = cluster.leader();
        List<Member> others = cluster.followers();
        others.forEach(other -> network.cut(other, deaf));
        Await.until(
                "a write without it",
                ELECTION_MAX,
                () -> others.get(0).client().isWritten(ATTEMPT, "room", "v"));
        assertThat(deaf.client().isWritten(ATTEMPT, "room", "w")).isFalse();
    }
}
