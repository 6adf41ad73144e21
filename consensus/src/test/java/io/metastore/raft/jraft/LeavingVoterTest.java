package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.entity.LogId;
import io.metastore.Eventually;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The voting rule of ADR 0080. Member 2 of four is asked, and its log is always the longer one. */
@Tag("slow")
final class LeavingVoterTest {
    private static final List<Integer> ALL = List.of(1, 2, 3, 4);
    private static final List<Integer> WITHOUT_IT = List.of(1, 3, 4);
    private static final long TERM = 9;

    private final ScriptedPeers peers;

    LeavingVoterTest(@TempDir Path directory) {
        peers = new ScriptedPeers(directory, 4);
    }

    @AfterEach
    void close() {
        peers.close();
    }

    /** Logs a whole change with a write in its middle, and returns the joint configuration. */
    private LogId changeTo(List<Integer> voters) {
        long joint = peers.configure(1, ALL, voters);
        peers.write(1);
        peers.configure(1, List.of(), voters);
        return new LogId(joint, 1);
    }

    @ParameterizedTest
    @ValueSource(ints = {0, 1})
    void a_candidate_in_the_joint_configuration_gets_the_vote(int laterEntries) {
        LogId joint = changeTo(WITHOUT_IT);

        assertThat(peers.votesFor(3, TERM, new LogId(joint.getIndex() + laterEntries, 1))).isTrue();
    }

    @Test
    void it_gets_the_vote_after_a_restart_too() {
        LogId joint = changeTo(WITHOUT_IT);
        peers.member().close();
        peers.member().restart();

        assertThat(peers.votesFor(3, TERM, joint)).isTrue();
    }

    @Test
    void a_second_candidate_of_the_term_is_refused() {
        LogId joint = changeTo(WITHOUT_IT);
        peers.votesFor(3, TERM, joint);

        assertThat(peers.votesFor(4, TERM, joint)).isFalse();
    }

    @Test
    void a_candidate_without_the_joint_configuration_is_refused() {
        long before = peers.write(1);
        changeTo(WITHOUT_IT);

        assertThat(peers.votesFor(3, TERM, new LogId(before, 1))).isFalse();
    }

    @Test
    void a_candidate_with_another_entry_at_that_index_is_refused() {
        long joint = peers.configure(1, ALL, WITHOUT_IT);
        peers.configure(2, List.of(), WITHOUT_IT);

        assertThat(peers.votesFor(3, TERM, new LogId(joint, 2))).isFalse();
    }

    @Test
    void entries_of_a_later_term_are_not_ignored() {
        LogId joint = changeTo(WITHOUT_IT);
        peers.write(2);

        assertThat(peers.votesFor(3, TERM, joint)).isFalse();
    }

    @Test
    void a_voter_that_has_not_logged_its_removal_refuses() {
        long joint = peers.configure(1, ALL, WITHOUT_IT);
        peers.write(1);

        assertThat(peers.votesFor(3, TERM, new LogId(joint, 1))).isFalse();
    }

    @Test
    void a_voter_that_stays_refuses() {
        LogId joint = changeTo(List.of(1, 2, 3));

        assertThat(peers.votesFor(3, TERM, joint)).isFalse();
    }

    @Test
    void a_voter_that_leaves_only_in_a_later_change_refuses() {
        LogId joint = changeTo(List.of(1, 2, 3));
        peers.configure(1, List.of(1, 2, 3), List.of(1, 3));
        peers.configure(1, List.of(), List.of(1, 3));

        assertThat(peers.votesFor(3, TERM, joint)).isFalse();
    }

    @Test
    void a_candidate_that_lacks_an_applied_entry_is_refused() {
        LogId joint = changeTo(WITHOUT_IT);
        long write = joint.getIndex() + 1;
        peers.commit(write);
        Eventually.until(
                "it is applied",
                () -> peers.member().node().orElseThrow().getLastAppliedLogIndex() == write);

        assertThat(peers.votesFor(3, TERM, joint)).isFalse();
    }
}
