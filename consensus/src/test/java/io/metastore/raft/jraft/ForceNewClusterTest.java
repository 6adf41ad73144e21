package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.catchThrowable;

import com.google.common.base.Throwables;
import io.metastore.Eventually;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.ConsensusObserver;
import io.metastore.raft.GroupConfiguration;
import io.metastore.raft.NotLeaderException;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
final class ForceNewClusterTest {
    @TempDir private Path directory;

    @Test
    void one_of_three_members_becomes_a_new_cluster_and_remains_one() {
        ConsensusConfig config;
        try (var group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.leader();
            leader.commit("a");
            config = leader.config();
        }
        try (var forced = new TestMember(forced(config)).start()) {
            assertThat(TestGroup.leaderOf(List.of(forced))).isSameAs(forced);
            forced.commit("b");
            assertThat(forced.machine().entries()).containsExactly("a", "b");
            assertOnlyVoter(forced);
        }
        try (var forcedAgain = new TestMember(forced(config)).start()) {
            Eventually.until("it leads though it already was the only voter", forcedAgain::leads);
            forcedAgain.commit("c");
            assertOnlyVoter(forcedAgain);
        }
        try (var restarted = new TestMember(config).start()) {
            Eventually.until("it leads without being forced again", restarted::leads);
            restarted.commit("d");
            assertThat(restarted.machine().entries()).containsExactly("a", "b", "c", "d");
            assertOnlyVoter(restarted);
        }
    }

    @Test
    void no_read_passes_between_the_election_and_the_first_commit() {
        ConsensusConfig config;
        try (var group = new TestGroup(directory, 2).start()) {
            TestMember leader = group.leader();
            leader.commit("a");
            config = leader.config();
        }
        var writing = new CompletableFuture<Void>();
        var written = new CompletableFuture<Void>();
        var slowDisk =
                new ConsensusObserver() {
                    @Override
                    public void logWritten(long nanos, long bytes) {
                        writing.complete(null);
                        written.join();
                    }
                };
        try (var forced = new TestMember(forced(config)).start(slowDisk)) {
            try {
                forced.campaign();
                Eventually.get(writing);
                assertThat(forced.machine().entries()).isEmpty();
                assertThatThrownBy(() -> Eventually.get(forced.consensus().readBarrier()))
                        .isInstanceOf(NotLeaderException.class);
            } finally {
                written.complete(null);
            }
            Eventually.until(
                    "a read",
                    () ->
                            catchThrowable(() -> Eventually.get(forced.consensus().readBarrier()))
                                    == null);
            assertThat(forced.machine().entries()).containsExactly("a");
        }
    }

    /** The others do not know that they were removed, and go on as the old cluster. */
    @Test
    void the_other_members_are_not_heard_any_more() {
        ConsensusConfig config;
        ConsensusConfig other;
        try (var group = new TestGroup(directory, 2).start()) {
            TestMember leader = group.leader();
            leader.commit("a");
            config = leader.config();
            other = group.others(leader).get(0).config();
        }
        try (var removed = new TestMember(other).start()) {
            try (var forced = new TestMember(forced(config)).start()) {
                assertThat(TestGroup.leaderOf(List.of(forced))).isSameAs(forced);
                assertIsNotHeard(removed, forced);
            }
            try (var restarted = new TestMember(config).start()) {
                Eventually.until("it leads without being forced again", restarted::leads);
                assertIsNotHeard(removed, restarted);
            }
        }
    }

    /** A call may meet a connection from before the survivor's last start, and fail with it. */
    private static void assertIsNotHeard(TestMember removed, TestMember survivor) {
        Eventually.until(
                "a refusal",
                () -> {
                    Throwable failure =
                            catchThrowable(() -> removed.callMember(survivor.id(), "hello"));
                    assertThat(failure).isNotNull();
                    return Throwables.getStackTraceAsString(failure).contains("is not known here");
                });
    }

    private static void assertOnlyVoter(TestMember member) {
        GroupConfiguration group = Eventually.get(member.consensus().configuration());
        assertThat(group).isEqualTo(new GroupConfiguration(Set.of(member.id()), Set.of()));
        assertThat(member.consensus().answersAlone()).isTrue();
    }

    private static ConsensusConfig forced(ConsensusConfig config) {
        return new ConsensusConfig(
                config.group(),
                config.self(),
                config.voters(),
                config.peers(),
                config.listenHost(),
                config.listenPort(),
                config.directory(),
                config.electionTimeoutMillis(),
                config.heartbeatIntervalMillis(),
                config.readMode(),
                true,
                0);
    }
}
