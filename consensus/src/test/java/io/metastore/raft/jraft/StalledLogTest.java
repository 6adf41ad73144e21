package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.entity.LogId;
import io.metastore.Eventually;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What members do and refuse while the thread of their log waits. */
@Tag("real-time")
@Timeout(120)
final class StalledLogTest {
    @TempDir Path directory;
    private final CompletableFuture<Void> disk = new CompletableFuture<>();

    @Test
    void a_follower_applies_and_reads_but_adds_nothing_to_a_majority() {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.leader();
            TestMember stalled = group.others(leader).get(0);
            long synced = stall(leader, stalled);
            try {
                // More than the leader sends without a confirmation.
                IntStream.range(0, 300).forEach(entry -> leader.commit("e" + entry));
                Eventually.get(stalled.consensus().readBarrier());
                assertThat(stalled.machine().entries()).endsWith("e299");
                assertThat(stalled.consensus().activity().sync().syncedIndex()).isEqualTo(synced);
                assertThat(stalled.consensus().activity().sync().mayRunAhead()).isTrue();

                group.others(leader).get(1).close();
                var alone = leader.propose("alone").toCompletableFuture();
                assertThat(Eventually.within(Duration.ofMillis(500), alone::isDone)).isFalse();
                disk.complete(null);
                Eventually.get(alone);
            } finally {
                disk.complete(null);
            }
        }
    }

    @Test
    void a_leader_says_that_its_queue_fills_before_it_refuses_entries() {
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.leader();
            stall(leader, leader);
            try {
                while (leader.consensus().activity().sync().mayRunAhead()) {
                    commitMany(leader);
                }
                commitMany(leader);
                assertThatThrownBy(() -> IntStream.range(0, 10).forEach(more -> commitMany(leader)))
                        .hasMessageContaining("wait for the disk");
            } finally {
                disk.complete(null);
            }
            group.commit("after");
        }
    }

    @Test
    void a_new_leader_does_not_commit_what_an_older_one_has_left() {
        try (var peers = new ScriptedPeers(directory, 3)) {
            long matched = peers.write(1);
            peers.write(1);

            assertThat(peers.heartbeat(2, matched)).contains("success: true");
            var node = (ElectingNode) peers.member().node().orElseThrow();
            assertThat(node.fields.committedIndex()).isEqualTo(matched);
            assertThat(peers.member().consensus().activity().sync().mayRunAhead()).isFalse();
        }
    }

    @Test
    void a_vote_that_is_stored_with_its_term_outlasts_a_restart_and_a_refusal_is_none() {
        try (var peers = new ScriptedPeers(directory, 3)) {
            var last = new LogId(peers.write(1), 1);
            var shorter = new LogId(1, 1);
            assertThat(peers.votesFor(3, 2, last)).isTrue();
            peers.member().close();
            peers.member().restart();
            assertThat(peers.votesFor(1, 2, last)).isFalse();

            assertThat(peers.votesFor(3, 3, shorter)).isFalse();
            peers.member().close();
            peers.member().restart();
            assertThat(peers.votesFor(3, 3, shorter)).isFalse();
        }
    }

    private static void commitMany(TestMember leader) {
        IntStream.range(0, 500)
                .mapToObj(entry -> leader.propose("e"))
                .toList()
                .forEach(Eventually::get);
    }

    /** Returns the last index that the member has synced. */
    private long stall(TestMember leader, TestMember member) {
        leader.commit("before");
        long index = leader.consensus().status().appliedIndex();
        Eventually.until(
                "the sync", () -> member.consensus().activity().sync().syncedIndex() == index);
        member.log().onAppend(entry -> disk.join());
        return index;
    }
}
