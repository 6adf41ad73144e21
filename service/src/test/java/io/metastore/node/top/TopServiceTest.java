package io.metastore.node.top;

import static java.util.concurrent.CompletableFuture.failedFuture;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.tuple;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.MemberLoad;
import io.metastore.api.admin.MemberLoad.State;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.TopResponse;
import io.metastore.api.admin.Vitals;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.member.Identity;
import io.metastore.node.ManualTimer;
import io.metastore.node.ReplicaFixture;
import io.metastore.node.access.Caller;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.membership.Placement;
import io.metastore.node.traffic.Activity;
import io.metastore.node.traffic.Client;
import io.metastore.node.traffic.Traffic;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Member 1 is asked, 2 counts too, 3 has an old program, and 4 is down. */
final class TopServiceTest {
    private static final TopRequest REQUEST =
            TopRequest.newBuilder().setIntervalMillis(2_000).setLimit(2).build();
    private static final Client CLIENT = new Client("", "10.0.0.1", "10.0.0.1:1", "grpc");

    private static final String FAILURE = "peer call failed: java.lang.IllegalStateException";

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final ManualTimer reserve = new ManualTimer();
    private final Traffic own = new Traffic();
    private final Traffic other = new Traffic();
    private final TopService first = service(1, own);
    private final TopService second = service(2, other);

    TopServiceTest() {
        member.consensus.memberCalls =
                (id, request) ->
                        id == 2
                                ? second.measure(REQUEST).thenApply(TopResponse::toByteArray)
                                : failedFuture(
                                        new IllegalStateException(id == 3 ? FAILURE : "down"));
    }

    private TopService service(long self, Traffic traffic) {
        List<Member> members =
                LongStream.rangeClosed(1, 4)
                        .mapToObj(id -> Member.newBuilder().setID(id).setName("m" + id).build())
                        .toList();
        return new TopService(
                traffic,
                new ClusterView(
                        new Identity(9, self, "", List.of(), members),
                        member.members,
                        Placement.DEFAULT),
                new PeerRequestSender(member.consensus),
                () -> 3,
                new TopService.Timers(member.timer.scheduler(), reserve.scheduler()));
    }

    private CompletableFuture<TopResponse> ask(TopRequest request) {
        return first.top(request, Caller.ofMember(Runnable::run)).toCompletableFuture();
    }

    private static void put(Traffic traffic, String key, int bytes, int times) {
        var put =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFrom(new byte[bytes]))
                        .build();
        for (int i = 0; i < times; i++) {
            traffic.count(CLIENT, Activity.ofRequest(put, true), false);
        }
    }

    @Test
    void members_are_added_up_and_those_that_did_not_count_are_named() {
        var answer = ask(REQUEST);
        put(own, "spread", 1, 6);
        put(other, "spread", 1, 6);
        put(own, "local", 1, 8);
        put(other, "large", 10_000, 1);
        member.timer.passMillis(2_000);

        TopResponse top = answer.join();
        assertThat(top.getTotal().getRequests()).isEqualTo(10.5);
        assertThat(top.getKeysList())
                .extracting(row -> row.getKey().toStringUtf8(), row -> row.getLoad().getRequests())
                .containsExactly(tuple("large", 0.5), tuple("spread", 6.0));
        assertThat(top.getMembersList())
                .extracting(MemberLoad::getName, MemberLoad::getState)
                .containsExactly(
                        tuple("m1", State.COUNTED),
                        tuple("m2", State.COUNTED),
                        tuple("m3", State.UNREACHABLE),
                        tuple("m4", State.UNREACHABLE));
    }

    @Test
    void each_member_tells_its_own_vitals_and_the_leader_is_marked_even_if_it_does_not() {
        first.measureVitalsWith(() -> Vitals.newBuilder().setLatencyMillis(1024)::build);
        second.measureVitalsWith(() -> Vitals.newBuilder().setPausedPercent(78)::build);
        var answer = ask(REQUEST);
        member.timer.passMillis(2_000);

        assertThat(answer.join().getMembersList())
                .extracting(
                        MemberLoad::hasVitals,
                        one -> one.getVitals().getLatencyMillis(),
                        one -> one.getVitals().getPausedPercent(),
                        MemberLoad::getLeader)
                .containsExactly(
                        tuple(true, 1024, 0.0, false),
                        tuple(true, 0, 78.0, false),
                        tuple(false, 0, 0.0, true),
                        tuple(false, 0, 0.0, false));
    }

    @Test
    void the_lists_that_have_more_rows_than_the_limit_are_named() {
        var answer = ask(REQUEST);
        put(own, "a/1", 1, 1);
        put(own, "a/2", 1, 1);
        put(other, "b/1", 1, 1);
        member.timer.passMillis(2_000);

        assertThat(answer.join().getCutList()).containsExactly("keys");
    }

    @Test
    void members_whose_timers_are_blocked_still_respond() {
        var answer = ask(REQUEST);

        reserve.passMillis(2_000 + TopService.RESERVE_MILLIS);

        assertThat(answer).isCompleted();
        assertThat(own.isMeasured()).isFalse();
    }

    @Test
    void members_count_only_during_the_interval() {
        assertThat(own.isMeasured()).isFalse();
        var answer = ask(REQUEST);
        member.timer.passMillis(1_999);
        assertThat(List.of(own.isMeasured(), other.isMeasured())).containsOnly(true);

        member.timer.passMillis(1);

        assertThat(answer).isCompleted();
        assertThat(List.of(own.isMeasured(), other.isMeasured())).containsOnly(false);
        assertThat(member.timer.waiting()).isZero();
    }

    @Test
    void a_member_runs_only_a_few_measurements_at_a_time() {
        for (int i = 0; i < Traffic.MEASUREMENTS_MAX; i++) {
            second.measure(REQUEST);
        }
        var partial = ask(REQUEST);
        for (int i = 1; i < Traffic.MEASUREMENTS_MAX; i++) {
            first.measure(REQUEST);
        }

        assertThatThrownBy(ask(REQUEST)::join)
                .hasMessageContaining(EtcdError.TOO_MANY_REQUESTS.message());
        assertThat(first.rejected()).isEqualTo(1);
        member.timer.passMillis(2_000);
        assertThat(partial.join().getMembers(1).getState()).isEqualTo(State.BUSY);
    }

    @Test
    void a_request_beyond_the_limits_starts_nothing() {
        assertThatThrownBy(ask(REQUEST.toBuilder().setIntervalMillis(-1).build())::join)
                .hasMessageContaining("the interval must be between");
        assertThatThrownBy(ask(REQUEST.toBuilder().setLimit(101).build())::join)
                .hasMessageContaining("the limit must be between");
        assertThat(own.isMeasured()).isFalse();
    }

    @Test
    void a_call_that_does_not_even_time_out_is_given_up() {
        member.consensus.memberCalls = (id, request) -> new CompletableFuture<>();
        var answer = ask(REQUEST);

        reserve.passMillis(4_000 + TopService.RESERVE_MILLIS);

        assertThat(answer).isCompleted();
        assertThat(answer.join().getMembersList())
                .extracting(MemberLoad::getState)
                .containsExactly(
                        State.COUNTED, State.UNREACHABLE, State.UNREACHABLE, State.UNREACHABLE);
    }

    @Test
    void the_polls_of_agents_at_all_members_are_added_up() {
        var report = TopResponse.newBuilder().setAgentPolls(7).build();

        var sum = Ranking.of(List.of(report, report), TopRequest.Order.SHARE, 1);

        assertThat(sum.getAgentPolls()).isEqualTo(14);
    }
}
