package io.metastore.raft.jraft;

import static com.google.common.io.Files.fileTraverser;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.common.collect.Streams;
import io.metastore.Eventually;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.LogDrop;
import io.metastore.raft.Peer;
import io.metastore.raft.ReadMode;
import java.io.File;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** Dropping the log, with real files. */
@Tag("slow")
final class LogTruncationTest {
    private static final String LARGE = "x".repeat(1 << 20);

    @TempDir Path directory;

    private static long logBytes(TestMember member) {
        File log = member.config().directory().resolve("log").toFile();
        return Streams.stream(fileTraverser().breadthFirst(log))
                .filter(File::isFile)
                .mapToLong(File::length)
                .sum();
    }

    /** The response to a proposal comes before its entry counts as applied. */
    private static void awaitApplied(TestMember leader) {
        Eventually.get(leader.consensus().readBarrier());
    }

    private static void drop(TestMember member, LogDrop how) {
        Eventually.get(member.consensus().dropLog(how));
    }

    @ParameterizedTest
    @EnumSource(LogDrop.class)
    void the_disk_gets_the_log_back_without_another_entry(LogDrop how) {
        try (var group = new TestGroup(directory, 1).start()) {
            TestMember member = group.leader();
            member.commit(LARGE);
            awaitApplied(member);
            if (how == LogDrop.UP_TO_LAST_SNAPSHOT) {
                member.takeSnapshot();
            }

            drop(member, how);

            assertThat(logBytes(member)).isLessThan(1000);
            member.close();
            member.restart();
            group.commit("after");
            assertThat(member.machine().entries()).containsExactly(LARGE, "after");
        }
    }

    @Test
    void the_log_stays_for_an_absent_member_unless_the_disk_needs_the_space() {
        try (var group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.leader();
            TestMember absent = group.others(leader).get(0);
            absent.close();
            leader.commit(LARGE);

            awaitApplied(leader);
            drop(leader, LogDrop.UNLESS_NEEDED);
            assertThat(logBytes(leader)).isGreaterThan(LARGE.length());
            drop(leader, LogDrop.ALL);
            assertThat(logBytes(leader)).isLessThan(1000);

            absent.restart();
            Eventually.until("it catches up", () -> absent.machine().entries().contains(LARGE));
        }
    }

    @Test
    void a_log_that_is_given_up_for_lack_of_room_goes_at_once() {
        List<Peer> peers = TestGroup.peers(2);
        Peer self = peers.get(0);
        var keeping =
                new ConsensusConfig(
                        TestMember.GROUP,
                        self,
                        List.of(self),
                        peers,
                        self.host(),
                        self.port(),
                        directory,
                        TestMember.ELECTION_MILLIS,
                        TestMember.HEARTBEAT_MILLIS,
                        ReadMode.INDEX,
                        false,
                        Long.MAX_VALUE);
        try (var leader = new TestMember(keeping).start()) {
            Eventually.until("leader", leader::leads);
            leader.commit("what the other member lacks");
            awaitApplied(leader);
            leader.consensus().snapshot();
            Eventually.until(
                    "a snapshot", () -> Files.exists(directory.resolve("snapshot/snapshot_2")));
            leader.commit(LARGE);
            awaitApplied(leader);

            leader.machine().reserveBytes = Long.MAX_VALUE / 2;
            leader.consensus().snapshot();

            Eventually.until("the log is gone", () -> logBytes(leader) < 1000);
        }
    }

    @Test
    void a_leader_that_has_missed_confirmations_finds_its_place_in_a_dropped_log() {
        try (var peers = new ScriptedPeers(directory, 3)) {
            long confirmed = peers.write(1);
            long last = peers.write(1);
            peers.confirms(last);
            Eventually.until(
                    "all is applied", () -> peers.member().machine().entries().size() == 2);
            drop(peers.member(), LogDrop.ALL);

            assertThat(peers.confirms(confirmed)).isTrue();
            assertThat(peers.confirms(last + 1)).isFalse();
        }
    }
}
