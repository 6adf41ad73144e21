package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.core.NodeImpl;
import io.metastore.Eventually;
import io.metastore.raft.Role;
import io.metastore.raft.jraft.network.PeerIds;
import io.metastore.raft.jraft.storage.LibrarySettings;
import java.lang.reflect.Field;
import java.nio.file.Path;
import java.time.Duration;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.Lock;
import java.util.function.Supplier;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** What a member can still tell and do while one of its threads hangs. */
@Timeout(120)
final class StuckMemberTest {
    @TempDir Path directory;

    @Test
    @Tag("real-time")
    void a_leader_whose_apply_thread_is_stuck_shows_it_and_can_hand_over() {
        var mayApply = new CompletableFuture<Void>();
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember stuck = group.leader();
            TestMember successor = group.others(stuck).get(0);
            stuck.commit("before");
            assertThat(stuck.consensus().activity().applyOperation()).isZero();
            stuck.machine().mayApply = mayApply;
            try {
                var _ = stuck.propose("stuck");
                Eventually.until(
                        "it is stuck", () -> stuck.consensus().activity().applyOperation() != 0);
                long operation = stuck.consensus().activity().applyOperation();

                Eventually.get(stuck.consensus().transferLeadership(successor.id()));

                Eventually.until("a new leader", successor::leads);
                successor.commit("after");
                assertThat(stuck.consensus().activity().applyOperation()).isEqualTo(operation);
            } finally {
                mayApply.complete(null);
            }
            Eventually.until("it catches up", () -> stuck.machine().entries().contains("after"));
            Eventually.until(
                    "it is idle", () -> stuck.consensus().activity().applyOperation() == 0);
        }
    }

    @Test
    @Tag("real-time")
    void a_member_that_catches_up_takes_entries_no_faster_than_it_applies_them() {
        var mayApply = new CompletableFuture<Void>();
        try (TestGroup group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.leader();
            TestMember slow = group.others(leader).get(0);
            slow.close();
            // Each takes 2 MiB of the follower's window, which has at most 64 MiB.
            String large = "x".repeat(1 << 20);
            IntStream.range(0, 80).forEach(entry -> leader.commit(large));
            IntStream.range(0, 70).forEach(entry -> leader.commit("small"));
            var taken = slow.restartApplyingAfter(mayApply).machine().appended;
            try {
                Eventually.until("it has the first entries", () -> taken.get() >= 4);
                assertThat(Eventually.within(Duration.ofSeconds(1), () -> taken.get() > 32))
                        .isFalse();
            } finally {
                mayApply.complete(null);
            }
            Eventually.until("it catches up", () -> slow.machine().entries().size() == 150);
        }
    }

    @Test
    void a_member_that_cannot_end_still_shows_what_is_stuck() {
        var mayApply = new CompletableFuture<Void>();
        try (TestGroup group = new TestGroup(directory, 1).start()) {
            TestMember stuck = group.leader();
            stuck.commit("before");
            stuck.machine().mayApply = mayApply;
            var consensus = stuck.consensus();
            try {
                var _ = stuck.propose("stuck");
                Eventually.until("it is stuck", () -> consensus.activity().applyOperation() != 0);

                new Thread(consensus::close).start();

                Eventually.until("it is closing", () -> consensus.status().role() == Role.STOPPED);
                assertThat(consensus.activity().applyOperation()).isNotZero();
            } finally {
                mayApply.complete(null);
            }
        }
    }

    @Test
    @Tag("real-time")
    void the_others_elect_a_leader_when_theirs_stands_aside() {
        try (TestGroup group = new TestGroup(directory, 3, 1000, 50).start()) {
            TestMember silent = group.leader();

            silent.consensus().standAside(true);

            Eventually.until(
                    "a new leader",
                    () ->
                            group.others(silent).stream()
                                    .anyMatch(other -> other.role() == Role.LEADER));
            group.commit("after");
            Eventually.until(
                    "it still follows", () -> silent.machine().entries().contains("after"));
            assertThat(silent.consensus().activity().leads()).isFalse();
        }
    }

    @Test
    void the_library_is_not_asked_while_its_lock_is_held() throws Exception {
        LibrarySettings.apply();
        var node = new GuardedNode(TestMember.GROUP, PeerIds.peerId(1));
        Field field = NodeImpl.class.getDeclaredField("writeLock");
        field.setAccessible(true);
        Lock lock = (Lock) field.get(node);
        Supplier<String> ask =
                () ->
                        CompletableFuture.supplyAsync(
                                        () ->
                                                node.unlessBlocked(() -> "asked", "blocked")
                                                        + " "
                                                        + node.isBlocked())
                                .join();

        lock.lock();
        try {
            assertThat(ask.get()).isEqualTo("blocked true");
        } finally {
            lock.unlock();
        }

        assertThat(ask.get()).isEqualTo("asked false");
    }
}
