package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Eventually;
import io.metastore.raft.ConsensusConfig;
import io.metastore.raft.GroupChange;
import io.metastore.raft.GroupConfiguration;
import io.metastore.raft.Peer;
import io.metastore.raft.Role;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

@Tag("real-time")
final class GroupChangesTest {
    private static final int ELECTION_MILLIS = 3_000;

    @TempDir private Path directory;

    @Test
    void a_member_becomes_learner_voter_and_leader_and_replaces_the_first_one() {
        List<Peer> peers = TestGroup.peers(2);
        Peer first = peers.get(0);
        Peer second = peers.get(1);
        try (var one = member(TestMember.config(first, List.of(first), peers, at(1)));
                var two = member(TestMember.config(second, List.of(), peers, at(2)))) {
            one.start();
            Eventually.until("a leader", one::leads);
            one.commit("a");
            assertThat(configuration(one)).isEqualTo(group(Set.of(1L), Set.of()));

            two.start();
            change(one, GroupChange.Kind.ADD_LEARNER, 2);
            assertThat(configuration(one)).isEqualTo(group(Set.of(1L), Set.of(2L)));
            Eventually.until("the learner has it", () -> two.machine().entries().contains("a"));

            change(one, GroupChange.Kind.REMOVE_LEARNER, 2);
            change(one, GroupChange.Kind.ADD_VOTER, 2);
            assertThat(configuration(one)).isEqualTo(group(Set.of(1L, 2L), Set.of()));
            assertThatThrownBy(() -> configuration(two)).isNotNull();

            Eventually.until("the second leads", () -> takesOver(two, one));
            change(two, GroupChange.Kind.REMOVE_VOTER, 1);
            assertThat(configuration(two)).isEqualTo(group(Set.of(2L), Set.of()));
            one.close();
            two.commit("b");
            assertThat(two.machine().entries()).containsExactly("a", "b");
        }
    }

    @Test
    void a_learner_notices_the_loss_of_its_leader_also_after_a_restart() {
        List<Peer> peers = TestGroup.peers(2);
        try (var one = member(TestMember.config(peers.get(0), peers.subList(0, 1), peers, at(1)));
                var two = member(TestMember.config(peers.get(1), List.of(), peers, at(2)))) {
            one.start();
            two.start();
            Eventually.until("a leader", one::leads);
            change(one, GroupChange.Kind.ADD_LEARNER, 2);
            one.commit("a");
            Eventually.until("the learner has it", () -> two.machine().entries().contains("a"));
            two.close();
            two.restart();
            Eventually.until("it follows", () -> two.consensus().status().leaderId() == 1);

            one.close();

            Eventually.until("it has no leader", () -> two.consensus().status().leaderId() == 0);
            assertThat(two.consensus().status().term()).isEqualTo(1);
        }
    }

    @Test
    void a_voter_that_has_not_received_the_configuration_helps_to_elect_a_leader() {
        List<Peer> peers = TestGroup.peers(3);
        try (var one = impatient(TestMember.config(peers.get(0), peers, at(1)));
                var two = impatient(TestMember.config(peers.get(1), peers, at(2)));
                var empty = impatient(TestMember.config(peers.get(2), List.of(), peers, at(3)))) {
            TestGroup.leaderOf(List.of(one.start(), two.start()));
            one.close();
            two.close();

            one.restart();
            empty.start();

            Eventually.until("a leader", one::leads);
        }
    }

    @Test
    void an_only_voter_that_loses_the_second_one_while_adding_it_leads_again() {
        List<Peer> peers = TestGroup.peers(2);
        try (var one =
                        impatient(
                                TestMember.config(
                                        peers.get(0), peers.subList(0, 1), peers, at(1)));
                var two = impatient(TestMember.config(peers.get(1), List.of(), peers, at(2)))) {
            one.start();
            two.start();
            Eventually.until("a leader", one::leads);
            // The change stays half done while the leader applies nothing.
            one.machine().mayApply = new CompletableFuture<>();
            try {
                var unused = one.propose("a");
                Eventually.until(
                        "the entry is committed",
                        () -> one.consensus().status().committedIndex() > 1);
                unused = one.consensus().change(new GroupChange(GroupChange.Kind.ADD_VOTER, 2));
                Eventually.until(
                        "two voters", () -> one.node().orElseThrow().listPeers().size() == 2);
                two.close();
                unused = one.propose("only the first has this");
                Eventually.until("it steps down", () -> one.role() == Role.FOLLOWER);
            } finally {
                one.machine().mayApply.complete(null);
            }

            two.restart();

            Eventually.until("a leader", () -> one.leads() || two.leads());
        }
    }

    @Test
    void a_line_in_the_peers_file_introduces_a_voter_that_nobody_else_is_left_to_name()
            throws IOException {
        List<Peer> peers = TestGroup.peers(4);
        List<Peer> founders = peers.subList(0, 3);
        Peer fourth = peers.get(3);
        try (var one = impatient(TestMember.config(peers.get(0), founders, at(1)));
                var two = impatient(TestMember.config(peers.get(1), founders, at(2)));
                var away = impatient(TestMember.config(peers.get(2), founders, at(3)));
                var added = impatient(TestMember.config(fourth, List.of(), peers, at(4)))) {
            List<TestMember> old = List.of(one.start(), two.start());
            away.start().close();
            old.forEach(member -> member.consensus().reachAt(List.of(fourth)));
            added.start();
            // They elect by themselves, and a campaign on request could depose the winner.
            Eventually.until("a first leader", () -> one.leads() || two.leads());
            TestMember leader = one.leads() ? one : two;
            change(leader, GroupChange.Kind.ADD_VOTER, 4);
            TestMember removed = leader == one ? two : one;
            change(leader, GroupChange.Kind.REMOVE_VOTER, removed.id());
            old.forEach(TestMember::close);

            Files.writeString(
                    at(3).resolve("peers"),
                    "%016x %d %s%n".formatted(4, fourth.port(), fourth.host()),
                    StandardOpenOption.CREATE,
                    StandardOpenOption.APPEND);
            away.restart();

            Eventually.until("a leader", added::leads);
            added.commit("a");
        }
    }

    /** A busy member may miss its turn. Then the leader goes on, and is asked again. */
    private static boolean takesOver(TestMember next, TestMember leader) {
        if (leader.leads()) {
            var unused = leader.consensus().transferLeadership(next.id());
        }
        return next.leads();
    }

    @Test
    void members_find_each_other_at_new_addresses_after_both_restart() {
        List<Peer> peers = TestGroup.peers(3);
        Peer first = peers.get(0);
        Peer second = peers.get(1);
        Peer moved = new Peer(second.id(), peers.get(2).host(), peers.get(2).port(), false);
        List<Peer> voters = List.of(first, second);
        var one = new TestMember(TestMember.config(first, voters, at(1)));
        var two = new TestMember(TestMember.config(second, voters, at(2)));
        try (one;
                two) {
            one.start();
            two.start();
            TestGroup.leaderOf(List.of(one, two)).commit("a");
            one.consensus().reachAt(List.of(moved));
            one.close();
            two.close();

            one.restart();
            try (var again = new TestMember(TestMember.config(moved, voters, at(2)))) {
                again.start();
                TestGroup.leaderOf(List.of(one, again)).commit("b");
                Eventually.until(
                        "both have both",
                        () ->
                                one.machine().entries().equals(List.of("a", "b"))
                                        && again.machine().entries().equals(List.of("a", "b")));
            }
        }
    }

    /** A new voter may have to wait for one election timeout. */
    private static TestMember member(ConsensusConfig config) {
        return new TestMember(
                TestMember.withTimes(config, ELECTION_MILLIS, TestMember.HEARTBEAT_MILLIS));
    }

    /** For a test that waits for an election. */
    private static TestMember impatient(ConsensusConfig config) {
        return new TestMember(
                TestMember.withTimes(config, ELECTION_MILLIS / 4, TestMember.HEARTBEAT_MILLIS));
    }

    private Path at(int member) {
        return directory.resolve("m" + member);
    }

    private static void change(TestMember leader, GroupChange.Kind kind, long id) {
        Eventually.get(leader.consensus().change(new GroupChange(kind, id)));
    }

    private static GroupConfiguration configuration(TestMember member) {
        return Eventually.get(member.consensus().configuration());
    }

    private static GroupConfiguration group(Set<Long> voters, Set<Long> learners) {
        return new GroupConfiguration(voters, learners);
    }
}
