package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Eventually;
import io.metastore.raft.Peer;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The members never notice that a leader is missing, so every leader comes from here. */
class FirstElectionTest {
    private static final int ELECTION_MILLIS = 3_600_000;

    @TempDir Path directory;

    private TestGroup group() {
        return new TestGroup(directory, 3, ELECTION_MILLIS, 100);
    }

    @Test
    @Tag("real-time")
    void a_new_cluster_elects_the_lowest_id_without_waiting_for_a_timeout() {
        try (var group = group().start()) {
            TestMember first = group.members().get(0);
            Eventually.until("first leader", first::leads);
            first.commit("a");
            assertThat(first.consensus().status().term()).isEqualTo(1);
        }
    }

    @Test
    @Tag("real-time")
    void a_majority_is_enough_whenever_it_is_there() {
        try (var group = group()) {
            TestMember first = group.members().get(0).start();
            group.members().get(2).start();
            Eventually.until("first leader", first::leads);
        }
    }

    @Test
    void only_the_lowest_id_of_a_new_cluster_calls_it() {
        List<Peer> voters = TestGroup.peers(3);
        assertThat(voters)
                .extracting(self -> isCalledBy(self, voters, 0))
                .containsExactly(true, false, false);
        assertThat(isCalledBy(voters.get(0), voters, 1)).isFalse();
        assertThat(isCalledBy(voters.get(0), voters.subList(0, 1), 0)).isFalse();
        assertThat(isCalledBy(voters.get(0), List.of(), 0)).isFalse();
    }

    private boolean isCalledBy(Peer self, List<Peer> voters, long term) {
        return FirstElection.isCalledBy(TestMember.config(self, voters, directory), term);
    }
}
