package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.raft.CorruptLogException;
import io.metastore.raft.Peer;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

class RestoredLogTest {
    @TempDir Path directory;

    @ParameterizedTest
    @ValueSource(ints = {1, 3})
    @Tag("real-time")
    void members_restored_from_the_same_state_agree(int size) throws IOException {
        List<Peer> peers = TestGroup.peers(size);
        List<TestMember> members = new ArrayList<>();
        for (Peer peer : peers) {
            Path home = directory.resolve("m" + peer.id());
            create(home, peers);
            members.add(new TestMember(TestMember.config(peer, peers, home)));
        }
        try {
            members.forEach(TestMember::start);
            TestMember leader = TestGroup.leaderOf(members);
            leader.commit("after");
            assertThat(leader.consensus().status().term()).isGreaterThan(RestoredLog.TERM);
            for (TestMember member : members) {
                Eventually.until("applied", () -> member.machine().entries().size() == 3);
                assertThat(member.machine().entries()).containsExactly("one", "two", "after");
            }
            // The restored state is still there after a restart.
            leader.close();
            leader.restart();
            TestGroup.leaderOf(members);
            Eventually.until("replayed", () -> leader.machine().entries().size() == 3);
            assertThat(leader.machine().entries()).containsExactly("one", "two", "after");
        } finally {
            members.forEach(TestMember::close);
        }
    }

    @Test
    void a_restored_log_that_is_lost_stops_the_start() throws IOException {
        List<Peer> peers = TestGroup.peers(1);
        create(directory.resolve("m"), peers);
        Directories.delete(directory.resolve("m/log"));
        try (TestMember member =
                new TestMember(TestMember.config(peers.get(0), peers, directory.resolve("m")))) {
            assertThatThrownBy(member::start).isInstanceOf(CorruptLogException.class);
        }
    }

    private static void create(Path home, List<Peer> peers) throws IOException {
        RestoredLog.create(
                home, peers, state -> Files.writeString(state.resolve("entries"), "one\ntwo\n"));
    }
}
