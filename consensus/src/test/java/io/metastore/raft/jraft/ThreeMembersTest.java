package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.alipay.sofa.jraft.entity.EnumOutter.EntryType;
import com.alipay.sofa.jraft.entity.RaftOutter.EntryMeta;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesRequest;
import com.alipay.sofa.jraft.rpc.RpcRequests.RequestVoteRequest;
import com.google.protobuf.ByteString;
import io.metastore.Eventually;
import io.metastore.peer.PeerIdentity;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.ProposalLostException;
import io.metastore.raft.jraft.network.PeerCalls;
import io.metastore.raft.jraft.network.PeerIds;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.CompletionStage;
import java.util.concurrent.CountDownLatch;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A group of several members. */
@Tag("real-time")
class ThreeMembersTest {
    private static final int HOUR_MILLIS = 3_600_000;

    @TempDir Path directory;

    private TestGroup group() {
        return new TestGroup(directory, 3).start();
    }

    @ParameterizedTest
    @ValueSource(ints = {5, 7})
    void larger_group_commits(int size) {
        try (var group = new TestGroup(directory, size).start()) {
            group.leader().commit("a");
            group.members().forEach(member -> awaitEntries(member, List.of("a")));
        }
    }

    @Test
    void follower_refuses_proposals_and_reads_what_was_acknowledged() {
        try (var group = group()) {
            TestMember leader = group.leader();
            for (TestMember follower : group.others(leader)) {
                awaitFollowing(follower, leader);
                assertThatThrownBy(() -> follower.commit("x"))
                        .isInstanceOf(NotLeaderException.class);
                leader.commit("for " + follower.id());
                long index = Eventually.get(follower.consensus().readBarrier());
                assertThat(follower.machine().entries()).contains("for " + follower.id());
                assertThat(follower.consensus().status().appliedIndex())
                        .isGreaterThanOrEqualTo(index);
            }
            assertThat(leader.machine().entries()).hasSize(2);
        }
    }

    /** Otherwise, each write through a follower would take half an interval. */
    @Test
    void followers_learn_of_a_commit_before_the_next_heartbeat() {
        int heartbeatMillis = 10_000;
        try (var group = new TestGroup(directory, 3, HOUR_MILLIS, heartbeatMillis).start()) {
            TestMember leader = group.leader();
            // The leader may have been elected before the last member listened. It then tries again
            // with the next heartbeat.
            commitEverywhere(leader, group);

            long start = System.nanoTime();
            for (int i = 0; i < 5; i++) {
                commitEverywhere(leader, group);
            }

            assertThat(Duration.ofNanos(System.nanoTime() - start))
                    .isLessThan(Duration.ofMillis(3 * heartbeatMillis));
        }
    }

    /** Otherwise both would become candidates, split the vote, and wait for another timeout. */
    @Test
    void a_member_that_has_just_asked_for_pre_votes_refuses_a_higher_id_once() {
        try (var group = new TestGroup(directory, 3, HOUR_MILLIS, TestMember.HEARTBEAT_MILLIS)) {
            TestMember second = group.members().get(1).start();
            var node = (ElectingNode) second.node().orElseThrow();
            assertThat(node.endLease(0)).isTrue();
            assertThat(preVote(second, 3)).contains("granted: true");

            node.fields.checkLeader();

            assertThat(preVote(second, 1)).contains("granted: true");
            assertThat(preVote(second, 3)).contains("granted: false");
            assertThat(preVote(second, 3)).contains("granted: true");
        }
    }

    private static String preVote(TestMember voter, long candidate) {
        var request =
                RequestVoteRequest.newBuilder()
                        .setPreVote(true)
                        .setGroupId(TestMember.GROUP)
                        .setServerId(PeerIds.peerId(candidate).toString())
                        .setPeerId(PeerIds.peerId(voter.id()).toString())
                        .setTerm(1)
                        .setLastLogIndex(0)
                        .setLastLogTerm(0);
        return voter.answerTo(new PeerIdentity(TestMember.GROUP, candidate), request.build());
    }

    private static void commitEverywhere(TestMember leader, TestGroup group) {
        leader.commit("entry");
        List<String> entries = leader.machine().entries();
        group.members().forEach(member -> awaitEntries(member, entries));
    }

    @Test
    void members_restarted_from_a_snapshot_answer_reads_before_the_first_entry() {
        try (var group = group()) {
            TestMember leader = group.leader();
            commitAndTruncate(leader, group.members());
            List<String> entries = leader.machine().entries();
            group.close();

            group.members().forEach(TestMember::restart);

            TestMember next = group.leader();
            for (TestMember follower : group.others(next)) {
                awaitFollowing(follower, next);
                Eventually.get(follower.consensus().readBarrier());
                assertThat(follower.machine().entries()).isEqualTo(entries);
            }
        }
    }

    @Test
    void leader_answers_calls_from_followers_and_from_itself() {
        try (var group = group()) {
            TestMember leader = group.leader();
            group.others(leader).forEach(follower -> awaitFollowing(follower, leader));
            for (TestMember member : group.members()) {
                assertThat(member.call("hello")).isEqualTo("hello@" + leader.id());
            }
            byte[] large = new byte[PeerCalls.BODY_BYTES_MAX + 1];
            TestMember follower = group.others(leader).get(0);
            for (TestMember member : List.of(leader, follower)) {
                assertThatThrownBy(() -> Eventually.get(member.consensus().callLeader(large, 1000)))
                        .isInstanceOf(IllegalArgumentException.class);
            }
        }
    }

    @Test
    void every_member_answers_calls_addressed_to_it() {
        try (var group = group()) {
            TestMember leader = group.leader();
            for (TestMember from : group.members()) {
                for (TestMember to : group.members()) {
                    assertThat(from.callMember(to.id(), "hello"))
                            .isEqualTo("member hello@" + to.id());
                }
            }
            assertThatThrownBy(() -> leader.callMember(77, "hello"))
                    .isInstanceOf(NotLeaderException.class);
            TestMember down = group.others(leader).get(0);
            down.close();
            assertThatThrownBy(() -> leader.callMember(down.id(), "hello"))
                    .isInstanceOf(RuntimeException.class);
        }
    }

    @Test
    void calls_time_out_and_report_failures_of_the_handler() {
        try (var group = group()) {
            TestMember leader = group.leader();
            group.others(leader).forEach(follower -> awaitFollowing(follower, leader));
            for (TestMember member : group.members()) {
                Eventually.until("a call without an answer", () -> isLost(member));
                assertThatThrownBy(() -> member.call(TestMember.FAIL, 60_000))
                        .isInstanceOf(RuntimeException.class)
                        .hasMessageContaining("handler");
            }
        }
    }

    /** A call that was not sent in time had no effect and can be repeated. */
    private static boolean isLost(TestMember caller) {
        try {
            throw new AssertionError(caller.call(TestMember.NEVER, 300));
        } catch (NotLeaderException e) {
            return false;
        } catch (ProposalLostException e) {
            return true;
        }
    }

    @Test
    void a_new_leader_continues_and_the_old_one_catches_up() {
        try (var group = group()) {
            TestMember old = group.leader();
            old.commit("a");
            old.close();

            TestMember leader = group.leader();
            leader.commit("b");
            old.restart();
            leader.commit("c");

            group.members().forEach(member -> awaitEntries(member, List.of("a", "b", "c")));
            awaitFollowing(old, leader);
            Eventually.get(old.consensus().readBarrier());
        }
    }

    @Test
    void a_member_that_was_away_too_long_receives_a_snapshot() {
        try (var group = group()) {
            TestMember away = group.others(group.leader()).get(0);
            group.leader().commit("first");
            TestMember leader = leaveBehind(away, group);

            away.restart();

            awaitEntries(away, leader.machine().entries());
            assertThat(away.machine().snapshotsLoaded()).isOne();
            leader.commit("last");
            awaitEntries(away, leader.machine().entries());
            awaitApplied(away, leader);
        }
    }

    @Test
    void a_snapshot_replaces_the_longer_log_of_a_leader_that_lost() {
        try (var group = group()) {
            TestMember lost = group.leader();
            lost.commit("first");
            List<TestMember> others = group.others(lost);
            others.forEach(follower -> awaitEntries(follower, List.of("first")));
            others.forEach(TestMember::close);
            for (int i = 0; i < 500; i++) {
                lost.propose("discarded");
            }
            Eventually.until("a long log", () -> lost.consensus().status().lastLogIndex() > 500);
            lost.close();
            others.forEach(TestMember::restart);
            TestMember leader = TestGroup.leaderOf(others);
            commitAndTruncate(leader, others);

            lost.restart();

            leader.commit("last");
            awaitEntries(lost, leader.machine().entries());
            assertThat(lost.machine().snapshotsLoaded()).isOne();
            lost.close();
            lost.restart();
            awaitEntries(lost, leader.machine().entries());
            assertThat(lost.machine().entries()).doesNotContain("discarded");
        }
    }

    @Test
    void entries_after_a_snapshot_are_kept_while_a_member_loads_it() {
        try (var group = group()) {
            TestMember slow = group.others(group.leader()).get(0);
            TestMember leader = leaveBehind(slow, group);
            var loading = new CountDownLatch(1);
            var loaded = new CountDownLatch(1);

            slow.restart(
                    () -> {
                        loading.countDown();
                        Eventually.await(loaded);
                    });
            Eventually.await(loading);
            for (int i = 0; i < 10; i++) {
                leader.commit("meanwhile " + i);
                leader.consensus().snapshot();
            }
            loaded.countDown();

            awaitEntries(slow, leader.machine().entries());
            assertThat(slow.machine().snapshotsLoaded()).isOne();
            long applied = leader.consensus().status().appliedIndex();
            Path delayed = leader.config().directory().resolve("snapshot/snapshot_" + applied);
            Eventually.until("the delayed snapshot", () -> Files.exists(delayed));
            commitAndTruncate(leader, List.of(leader));
        }
    }

    @Test
    void a_member_skips_the_entries_that_its_snapshot_has_replaced() {
        try (var group = group()) {
            TestMember away = group.others(group.leader()).get(0);
            TestMember leader = leaveBehind(away, group);
            away.restart();
            List<String> before = leader.machine().entries();
            awaitEntries(away, before);
            group.others(away).forEach(TestMember::close);
            long term = away.consensus().status().term() + 1;
            long next = away.consensus().status().appliedIndex() + 1;
            var request =
                    AppendEntriesRequest.newBuilder()
                            .setGroupId(TestMember.GROUP)
                            .setServerId(PeerIds.peerId(leader.id()).toString())
                            .setPeerId(PeerIds.peerId(away.id()).toString())
                            .setTerm(term)
                            .setPrevLogIndex(0)
                            .setPrevLogTerm(0)
                            .setCommittedIndex(next);
            var entry = EntryMeta.newBuilder().setType(EntryType.ENTRY_TYPE_DATA).setDataLen(1);
            LongStream.range(1, next).forEach(index -> request.addEntries(entry.setTerm(term - 1)));
            request.addEntries(entry.setTerm(term))
                    .setData(ByteString.copyFromUtf8("o".repeat((int) next - 1) + "n"));

            assertThat(
                            away.answerTo(
                                    new PeerIdentity(TestMember.GROUP, leader.id()),
                                    request.build()))
                    .contains("success: true");

            awaitEntries(away, Stream.concat(before.stream(), Stream.of("n")).toList());
        }
    }

    @Test
    void a_member_that_lost_its_disk_receives_a_snapshot() {
        try (var group = group()) {
            TestMember fresh = group.others(group.leader()).get(0);
            TestMember leader = leaveBehind(fresh, group);
            Directories.delete(fresh.config().directory());

            fresh.restart();

            awaitEntries(fresh, leader.machine().entries());
            assertThat(fresh.machine().snapshotsLoaded()).isOne();
            awaitApplied(fresh, leader);
            fresh.close();
            fresh.restart();
            awaitEntries(fresh, leader.machine().entries());
        }
    }

    /**
     * The leader may notice that it is alone before it gets the proposal. Then another try is due.
     */
    @Test
    void leader_without_a_majority_neither_acknowledges_nor_answers_reads() {
        boolean tried = false;
        for (int attempt = 0; !tried; attempt++) {
            Path home = directory.resolve("attempt" + attempt);
            try (var group = new TestGroup(home, 3, 3_000, 100).start()) {
                tried = losesProposal(group.leader(), group);
            }
        }
    }

    private static boolean losesProposal(TestMember leader, TestGroup group) {
        List<TestMember> others = group.others(leader);
        others.forEach(TestMember::close);

        CompletionStage<Void> proposal = leader.propose("b");
        CompletionStage<Long> barrier = leader.consensus().readBarrier();

        assertThatThrownBy(() -> Eventually.get(barrier)).isInstanceOf(NotLeaderException.class);
        Throwable failure = catchThrowable(() -> Eventually.get(proposal));
        if (failure instanceof NotLeaderException) {
            return false;
        }
        assertThat(failure).isInstanceOf(ProposalLostException.class);
        Eventually.until("deposed", () -> leader.machine().events().contains("not leading"));
        assertThat(leader.machine().entries()).isEmpty();
        assertThatThrownBy(() -> leader.call("hello")).isInstanceOf(NotLeaderException.class);

        others.forEach(TestMember::restart);
        group.commit("c");
        group.members()
                .forEach(
                        member ->
                                Eventually.until(
                                        "c", () -> member.machine().entries().contains("c")));
        return true;
    }

    /**
     * Truncates the logs of all members but one, so that this one needs a snapshot.
     *
     * <p>The others restart, because a leader keeps messages for a member that is away. They would
     * still bring it entries that are no longer in the log.
     *
     * @return the new leader
     */
    private static TestMember leaveBehind(TestMember away, TestGroup group) {
        away.close();
        List<TestMember> others = group.others(away);
        commitAndTruncate(group.leader(), others);
        others.forEach(TestMember::close);
        others.forEach(TestMember::restart);
        return group.leader();
    }

    /** Takes two snapshots, because the second one truncates the log up to the first. */
    private static void commitAndTruncate(TestMember leader, List<TestMember> members) {
        for (int round = 0; round < 2; round++) {
            IntStream.range(0, 20).mapToObj(i -> "entry " + i).forEach(leader::commit);
            List<String> entries = leader.machine().entries();
            for (TestMember member : members) {
                awaitEntries(member, entries);
                member.takeSnapshot();
            }
        }
    }

    private static void awaitEntries(TestMember member, List<String> entries) {
        Eventually.until(
                "entries of " + member.id(), () -> member.machine().entries().equals(entries));
    }

    private static void awaitApplied(TestMember member, TestMember leader) {
        long index = leader.consensus().status().appliedIndex();
        Eventually.until(
                "applied index", () -> member.consensus().status().appliedIndex() == index);
    }

    private static void awaitFollowing(TestMember follower, TestMember leader) {
        Eventually.until("follows", () -> follower.consensus().status().leaderId() == leader.id());
    }
}
