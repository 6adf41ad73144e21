package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.alipay.sofa.jraft.option.ReadOnlyOption;
import io.metastore.Eventually;
import io.metastore.raft.GroupChange;
import io.metastore.raft.NotLeaderException;
import io.metastore.raft.Peer;
import io.metastore.raft.jraft.network.PeerIds;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Reads while two voters become one, or one becomes two. */
@Tag("slow")
final class ReadingNodeTest {
    @TempDir Path directory;

    /** The old leader may have acknowledged the write without telling that it is committed. */
    @ParameterizedTest
    @ValueSource(ints = {1, 2})
    void a_new_leader_confirms_no_read_before_it_has_committed(int staying) {
        try (var peers = new ScriptedPeers(directory, 2)) {
            peers.write(1);
            peers.configure(1, List.of(1, 2), List.of(staying));
            peers.elect();

            assertRefusesReads(peers.member());
        }
    }

    @Test
    void a_leader_that_is_being_removed_confirms_no_read() {
        try (var group = new TestGroup(directory, 2).start()) {
            TestMember leader = group.leader();
            leader.commit("a");
            group.others(leader).get(0).close();
            var _ =
                    leader.consensus()
                            .change(new GroupChange(GroupChange.Kind.REMOVE_VOTER, leader.id()));
            Eventually.until(
                    "the change is logged",
                    () -> leader.node().orElseThrow().listPeers().size() == 1);

            assertRefusesReads(leader);
        }
    }

    /**
     * The new voter gets entries, and may apply and acknowledge one before the leader applies it.
     */
    @Test
    void an_only_voter_does_not_answer_alone_while_another_catches_up() {
        List<Peer> peers = TestGroup.peers(2);
        var config = TestMember.config(peers.get(0), peers.subList(0, 1), peers, directory);
        try (var leader = new TestMember(config).start()) {
            Eventually.until("leader", leader::leads);
            // The library takes a voter for caught up if it lacks at most 1,000 entries.
            leader.node().orElseThrow().getOptions().setCatchupMargin(0);
            leader.node().orElseThrow().addPeer(PeerIds.peerId(2), status -> {});
            leader.commit("a");

            assertThat(leader.consensus().answersAlone()).isFalse();
            assertThat(Eventually.get(leader.consensus().readBarrier())).isEqualTo(2);
        }
    }

    @Test
    void a_leader_that_resigns_serves_no_more_reads_by_lease() {
        try (var group = new TestGroup(directory, 3).start()) {
            TestMember leader = group.leader();
            leader.commit("a");
            leader.node()
                    .orElseThrow()
                    .getRaftOptions()
                    .setReadOnlyOptions(ReadOnlyOption.ReadOnlyLeaseBased);
            group.others(leader).forEach(TestMember::close);
            assertThat(Eventually.get(leader.consensus().readBarrier())).isPositive();

            leader.consensus().resign();

            assertRefusesReads(leader);
        }
    }

    private static void assertRefusesReads(TestMember leader) {
        assertThatThrownBy(() -> Eventually.get(leader.consensus().readBarrier()))
                .isInstanceOf(NotLeaderException.class);
    }
}
