package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;
import static org.assertj.core.api.Assertions.catchThrowableOfType;

import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.member.Identity;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ManualTimer;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.runtime.RejectedException;
import io.metastore.peer.ProgressResponse;
import io.metastore.peer.PromotionCheckResponse.Verdict;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.assertj.core.api.ThrowableAssert.ThrowingCallable;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Every cluster of up to seven voters, whoever of them has started and answers: the first so many.
 * The numbers are those that etcd 3.7.3 asks for with {@code --strict-reconfig-check}.
 */
final class MemberChecksTest {
    private static final ReconfigurationRules STRICT =
            new ReconfigurationRules(true, 1, 7000, false, PeerPort.OPEN);
    private static final long LEARNER = 8;

    private final ManualTimer timer = new ManualTimer();
    private final ReplicaFixture fixture = new ReplicaFixture(1);
    private final FakeConsensus consensus = new FakeConsensus();

    /**
     * @param needed members that must have started, and as many that must answer
     */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 2", "3, 3", "4, 3", "5, 4", "6, 4", "7, 5"})
    void a_further_member_may_come(int voters, int needed) {
        for (int started = 1; started <= voters; started++) {
            for (int answering = 1; answering <= voters; answering++) {
                MemberChecks checks = checks(voters, started, answering);
                EtcdError unhealthy = answering < needed ? EtcdError.UNHEALTHY : null;

                assertThat(refusal(() -> checks.addition(true, present(checks))))
                        .as("learner: %d started, %d answer", started, answering)
                        .isEqualTo(unhealthy);
                assertThat(refusal(() -> checks.addition(false, present(checks))))
                        .as("voter: %d started, %d answer", started, answering)
                        .isEqualTo(
                                started < needed ? EtcdError.MEMBER_NOT_ENOUGH_STARTED : unhealthy);
            }
        }
    }

    /**
     * @param needed members besides the one that goes that must have started, and as many that must
     *     answer
     */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 2", "5, 3", "6, 3", "7, 4"})
    void a_voter_may_go(int voters, int needed) {
        for (int started = 1; started <= voters; started++) {
            for (int answering = 1; answering <= voters; answering++) {
                MemberChecks checks = checks(voters, started, answering);
                for (int id = 1; id <= voters; id++) {
                    int startedOthers = id <= started ? started - 1 : started;
                    int answeringOthers = id <= answering ? answering - 1 : answering;
                    EtcdError expected = null;
                    if (startedOthers < needed) {
                        expected = EtcdError.MEMBER_NOT_ENOUGH_STARTED;
                    } else if (answeringOthers < needed) {
                        expected = EtcdError.UNHEALTHY;
                    }
                    long going = id;
                    assertThat(refusal(() -> checks.removal(going, present(checks))))
                            .as("%d of %d started, %d answer", id, started, answering)
                            .isEqualTo(expected);
                }
            }
        }
    }

    /**
     * @param needed voters that must have started
     */
    @ParameterizedTest
    @CsvSource({"1, 1", "2, 1", "3, 2", "4, 2", "5, 3", "6, 3", "7, 4"})
    void a_learner_that_has_caught_up_may_vote(int voters, int needed) {
        fixture.lead(1);
        for (int started = 1; started <= voters; started++) {
            assertThat(promotionCheck(voters, started).check(LEARNER).toCompletableFuture())
                    .as("%d started", started)
                    .isCompletedWithValue(
                            started < needed
                                    ? Verdict.NOT_ENOUGH_STARTED_MEMBERS
                                    : Verdict.ALLOWED);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {1, 2, 3, 4, 5, 6, 7})
    void a_learner_may_always_go(int voters) {
        MemberChecks checks = checks(voters, 1, 1);

        assertThat(refusal(() -> checks.removal(LEARNER, present(checks)))).isNull();
    }

    @Test
    void a_member_that_has_just_come_back_is_not_taken_for_down() {
        MemberChecks checks = checks(3, 3, 1);
        answer(2);

        assertThat(refusal(() -> checks.removal(2, present(checks))))
                .isEqualTo(EtcdError.UNHEALTHY);
        assertThat(refusal(() -> checks.removal(3, present(checks)))).as("the dead one").isNull();

        answer(3);
        assertThat(refusal(() -> checks.removal(3, present(checks))))
                .isEqualTo(EtcdError.UNHEALTHY);
    }

    @Test
    void a_member_that_has_just_died_is_not_counted_on() {
        MemberChecks checks = checks(3, 3, 3);
        answer(2);

        assertThat(refusal(() -> checks.removal(2, present(checks))))
                .isEqualTo(EtcdError.UNHEALTHY);
        assertThat(refusal(() -> checks.addition(true, present(checks))))
                .isEqualTo(EtcdError.UNHEALTHY);
    }

    @ParameterizedTest
    @CsvSource({
        "3, 3, 2, false",
        "3, 2, 2, true",
        "3, 2, 1, true",
        "3, 2, 3, false",
        "2, 2, 2, false",
        "5, 4, 2, false"
    })
    void a_voter_keeps_its_address_while_the_majority_needs_it(
            int voters, int answering, long id, boolean refused) {
        MemberChecks checks = checks(voters, voters, answering);

        assertThat(refusal(() -> checks.move(id, List.of("http://new:1"), present(checks))))
                .isEqualTo(refused ? EtcdError.UNHEALTHY : null);
    }

    private static RollCall present(MemberChecks checks) {
        return checks.rollCall().toCompletableFuture().join();
    }

    private static EtcdError refusal(ThrowingCallable check) {
        EtcdException refusal = catchThrowableOfType(EtcdException.class, check);
        return refusal == null ? null : refusal.error();
    }

    @Test
    void a_url_with_tls_is_rejected_only_if_another_member_could_not_connect() {
        consensus.memberCalls =
                (id, request) ->
                        CompletableFuture.completedFuture(
                                ProgressResponse.newBuilder()
                                        .setLacksPeerCertificates(id == 3)
                                        .build()
                                        .toByteArray());
        ClusterView cluster = cluster(3, 3);
        var health =
                new PeerHealth(
                        cluster, new PeerRequestSender(consensus), consensus, timer::nanoTime);
        health.tick();
        var checks = new MemberChecks(cluster, health, health::diskStalls, STRICT);

        checks.scheme(3, List.of("https://a:1"));
        checks.scheme(2, List.of("http://a:2", "https://a:1"));
        assertThatThrownBy(() -> checks.scheme(2, List.of("https://a:1")))
                .hasMessage(EtcdError.PEERS_WITHOUT_TLS.message());
        assertThatThrownBy(() -> checks.scheme(0, List.of("https://a:1")))
                .as("a new member")
                .hasMessage(EtcdError.PEERS_WITHOUT_TLS.message());
    }

    @ParameterizedTest
    @CsvSource({
        "OPEN, 1, http://b.example:1, false",
        "LOCAL, 1, http://127.0.0.2:1, false",
        "LOCAL, 1, http://[::1]:1, false",
        "LOCAL, 3, http://localhost:1, false",
        "LOCAL, 3, http://192.0.2.1:1, true",
        "CLOSED, 1, http://localhost:1, true",
        "CLOSED, 3, http://b.example:1, false"
    })
    void a_new_member_must_be_able_to_connect(
            PeerPort port, int voters, String url, boolean refused) {
        ClusterView cluster = cluster(voters, voters);
        var health =
                new PeerHealth(
                        cluster, new PeerRequestSender(consensus), consensus, timer::nanoTime);
        var rules = new ReconfigurationRules(true, 1, 7000, false, port);
        var checks = new MemberChecks(cluster, health, id -> false, rules);

        Throwable thrown = catchThrowable(() -> checks.reach(List.of(url)));

        assertThat(thrown instanceof RejectedException).isEqualTo(refused);
    }

    @Test
    void a_member_elsewhere_is_not_sent_to_its_own_localhost() {
        var self = Member.newBuilder().setID(1).setName("m1").addPeerURLs("http://localhost:2380");
        var identity = new Identity(9, 1, "m1", List.of(), List.of(self.build()));
        var cluster = new ClusterView(identity, fixture.members, Placement.DEFAULT);
        var health =
                new PeerHealth(
                        cluster, new PeerRequestSender(consensus), consensus, timer::nanoTime);
        var rules = new ReconfigurationRules(true, 1, 7000, false, PeerPort.OPEN);
        var checks = new MemberChecks(cluster, health, id -> false, rules);

        checks.reach(List.of("http://127.0.0.2:1"));
        assertThatThrownBy(() -> checks.reach(List.of("http://192.0.2.1:1")))
                .hasMessageContaining("metastore member update 1 --peer-urls");
    }

    private MemberChecks checks(int voters, int started, int answering) {
        answer(answering);
        ClusterView cluster = cluster(voters, started);
        PeerHealth health =
                new PeerHealth(
                        cluster, new PeerRequestSender(consensus), consensus, timer::nanoTime);
        health.tick();
        timer.passMillis(PeerHealth.HEALTHY_MILLIS);
        return new MemberChecks(cluster, health, health::diskStalls, STRICT);
    }

    private PromotionCheck promotionCheck(int voters, int started) {
        answer(LEARNER);
        return new PromotionCheck(
                cluster(voters, started),
                fixture.leadership,
                STRICT,
                consensus,
                new PeerRequestSender(consensus));
    }

    private void answer(long idMax) {
        byte[] progress = ProgressResponse.getDefaultInstance().toByteArray();
        consensus.memberCalls =
                (id, request) ->
                        id <= idMax
                                ? CompletableFuture.completedFuture(progress)
                                : CompletableFuture.failedFuture(new IllegalStateException("down"));
    }

    private ClusterView cluster(int voters, int started) {
        List<Member> members =
                LongStream.concat(LongStream.rangeClosed(1, voters), LongStream.of(LEARNER))
                        .mapToObj(
                                id ->
                                        Member.newBuilder()
                                                .setID(id)
                                                .setName(id <= started ? "m" + id : "")
                                                .setIsLearner(id == LEARNER)
                                                .build())
                        .toList();
        return new ClusterView(
                new Identity(9, 1, "m1", List.of(), members), fixture.members, Placement.DEFAULT);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 3})
    void while_a_disk_stalls_only_its_member_may_go(long stalled) {
        answer(3);
        ClusterView cluster = cluster(3, 3);
        var health =
                new PeerHealth(
                        cluster, new PeerRequestSender(consensus), consensus, timer::nanoTime);
        health.tick();
        timer.passMillis(PeerHealth.HEALTHY_MILLIS);
        var checks = new MemberChecks(cluster, health, id -> id == stalled, STRICT);

        assertThat(refusal(() -> checks.removal(2, present(checks))))
                .isEqualTo(EtcdError.UNHEALTHY);
        assertThat(refusal(() -> checks.addition(false, present(checks))))
                .isEqualTo(EtcdError.UNHEALTHY);
        assertThat(refusal(() -> checks.removal(stalled, present(checks)))).isNull();
    }

    @ParameterizedTest
    @CsvSource({
        "100, false, ALLOWED",
        "50, false, LEARNER_NOT_READY",
        "100, true, LEARNER_NOT_READY"
    })
    void a_learner_is_judged_by_what_it_syncs(long synced, boolean stalls, Verdict verdict) {
        fixture.lead(1);
        PromotionCheck check = promotionCheck(3, 3);
        consensus.committedIndex = 100;
        var progress =
                ProgressResponse.newBuilder()
                        .setAppliedIndex(100)
                        .setSyncedIndex(synced)
                        .setDiskStalls(stalls);
        consensus.memberCalls =
                (id, request) -> CompletableFuture.completedFuture(progress.build().toByteArray());

        assertThat(check.check(LEARNER)).isCompletedWithValue(verdict);
    }
}
