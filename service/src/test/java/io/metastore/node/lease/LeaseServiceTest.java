package io.metastore.node.lease;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import io.metastore.node.limits.MessageMemory;
import io.metastore.node.replication.Leadership;
import io.metastore.peer.LeaseClockResponse;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class LeaseServiceTest {
    private final ReplicaFixture member = new ReplicaFixture(1);
    private final Queue<Runnable> work = new ArrayDeque<>();
    private final Caller caller = Caller.ofMember(Runnable::run);

    private final LeaseService leases;
    private CompletableFuture<LeaseClockResponse> clock = new CompletableFuture<>();
    private final WaitingKeepAlives waiting =
            new WaitingKeepAlives(() -> clock, member.reads(7_000));
    private boolean primary = true;

    LeaseServiceTest() {
        member.consensus.soleVoter = true;
        member.lead(1);
        member.carryOut(ReplicaFixture.grant(7, 60));
        var reader =
                new LeaseReader(
                        member.engine, member.leases, member.clock, member.headers, work::add);
        var reads = member.reads(7_000);
        leases =
                new LeaseService(
                        reader,
                        new LeaseGrants(2, () -> 1),
                        member.proposals,
                        reads,
                        null,
                        new MessageMemory(1 << 20, 1, 1, () -> 0),
                        () -> 0,
                        waiting,
                        () -> primary);
    }

    @Test
    void a_keepalive_waits_for_the_next_leader_unless_there_has_been_none_for_long() {
        var request = LeaseKeepAliveRequest.newBuilder().setID(7).build();
        member.leadership.set(new Leadership.Leader(0, 1, false));
        member.timer.passMillis(member.leadership.electionTimeoutMillis() - 1);
        assertThat(leases.keepAlive(request, caller)).isNotDone();

        // An election without a winner does not begin that time anew.
        member.leadership.set(new Leadership.Leader(0, 2, false));
        member.timer.passMillis(1);

        assertThat(leases.keepAlive(request, caller))
                .failsWithin(Duration.ZERO)
                .withThrowableThat()
                .withMessageContaining("no leader");
    }

    @Test
    void the_keys_of_a_lease_are_read_by_a_worker_and_its_time_alone_is_not() {

        LeaseTimeToLiveRequest.Builder request = LeaseTimeToLiveRequest.newBuilder().setID(7);

        assertThat(leases.timeToLive(request.build(), caller)).isCompleted();
        var withKeys = leases.timeToLive(request.setKeys(true).build(), caller);
        assertThat(withKeys).isNotDone();

        work.remove().run();
        assertThat(withKeys.toCompletableFuture().join().getGrantedTTL()).isEqualTo(60);
    }

    @ParameterizedTest
    @CsvSource({"7, 1, 59", "7, 59000, 1", "8, 1, 0"})
    void a_keepalive_that_waits_for_the_log_is_told_the_whole_seconds_left(
            long id, long clockMillis, long seconds) {
        var answer = overdueKeepAlive(id);
        clockStandsAt(clockMillis);

        assertThat(answer)
                .isCompletedWithValueMatching(
                        response -> response.getTTL() == seconds && response.getID() == id);
    }

    @Test
    void less_than_a_second_is_not_rounded_to_gone() {
        var answer = overdueKeepAlive(7);
        clockStandsAt(59_001);

        assertThat(answer).isNotDone();
    }

    @Test
    void nothing_is_promised_while_the_clock_runs() {
        var answer = overdueKeepAlive(7);
        clock.complete(LeaseClockResponse.getDefaultInstance());

        assertThat(answer).isNotDone();
    }

    @Test
    void a_keepalive_outlasts_the_timeout_of_an_older_command_in_its_entry() {
        assertThat(overdueKeepAlive(8)).isNotDone();
        assertThat(overdueKeepAlive(9)).isNotDone();
        member.timer.passMillis(6_900);
        var young = overdueKeepAlive(7);
        member.proposals.tick();
        member.timer.passMillis(200);
        member.proposals.tick();

        assertThat(young).isNotDone();
    }

    @Test
    void a_standby_promises_nothing() {
        primary = false;
        var answer = overdueKeepAlive(7);
        clockStandsAt(1);

        assertThat(answer).isNotDone();
    }

    @Test
    void a_reading_that_was_asked_for_before_a_keepalive_does_not_answer_it() {
        var first = overdueKeepAlive(7);
        var second = overdueKeepAlive(7);
        clockStandsAt(1);
        assertThat(first).isCompleted();
        assertThat(second).isNotDone();

        clock = new CompletableFuture<>();
        waiting.tick();
        clockStandsAt(1);
        assertThat(second).isCompleted();
    }

    @Test
    void keepalives_that_arrive_during_a_write_share_the_next_entry() {
        int before = member.sent.size();
        for (int id = 1; id <= 10; id++) {
            assertThat(overdueKeepAlive(id)).isNotDone();
        }
        member.proposals.tick();

        assertThat(member.sent).hasSize(before + 2);
    }

    private CompletionStage<LeaseKeepAliveResponse> overdueKeepAlive(long id) {
        var answer = leases.keepAlive(LeaseKeepAliveRequest.newBuilder().setID(id).build(), caller);
        waiting.tick();
        waiting.tick();
        return answer;
    }

    private void clockStandsAt(long millis) {
        clock.complete(LeaseClockResponse.newBuilder().setStandingMillis(millis).build());
    }
}
