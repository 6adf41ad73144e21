package io.metastore.node.membership;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.Message;
import io.metastore.api.etcdserverpb.Member;
import io.metastore.api.etcdserverpb.MemberAddResponse;
import io.metastore.command.ClusterBootstrap;
import io.metastore.command.Command;
import io.metastore.command.MemberAddition;
import io.metastore.command.MemberRemoval;
import io.metastore.member.Identity;
import io.metastore.node.FakeConsensus;
import io.metastore.node.ReplicaFixture;
import io.metastore.raft.GroupConfiguration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

final class ReconfigurationTest {
    private static final GroupConfiguration ALONE = new GroupConfiguration(Set.of(1L), Set.of());

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final FakeConsensus consensus = new FakeConsensus();
    private final Member self = Member.newBuilder().setID(1).setName("one").build();
    private final ClusterView cluster =
            new ClusterView(
                    new Identity(9, 1, "one", List.of(), List.of(self)),
                    member.members,
                    Placement.DEFAULT);
    private final Reconfiguration reconfiguration =
            new Reconfiguration(
                    cluster,
                    new PeerHealth(
                            cluster,
                            new PeerRequestSender(consensus),
                            consensus,
                            member.timer::nanoTime),
                    member.leadership,
                    consensus,
                    member.timer.scheduler());

    @BeforeEach
    void lead_a_cluster_of_one() {
        member.lead(1);
        consensus.group = ALONE;
        carryOut(
                Command.newBuilder()
                        .setClusterBootstrap(
                                ClusterBootstrap.newBuilder().setClusterId(9).addMembers(self)));
        look();
    }

    /** The list is then what it was when the leader last found nothing to do. */
    @ParameterizedTest
    @ValueSource(booleans = {true, false})
    void a_member_that_never_started_leaves_the_group_with_the_list(boolean learner) {
        long id = add(learner);
        look();
        assertThat(consensus.group.learners()).containsExactly(id);

        remove(id);
        look();
        look();

        assertThat(consensus.group).isEqualTo(ALONE);
    }

    @Test
    void a_removed_member_gets_the_log_until_its_clients_have_left() {
        long id = add(true);
        look();
        var left = new CompletableFuture<byte[]>();
        consensus.memberCalls = (memberId, request) -> left;

        remove(id);
        look();
        look();
        assertThat(consensus.group.learners()).containsExactly(id);

        left.complete(new byte[0]);
        look();
        look();
        assertThat(consensus.group).isEqualTo(ALONE);
    }

    @Test
    void nothing_is_asked_while_list_and_group_agree() {
        look();
        consensus.group = null;
        look();

        assertThat(consensus.changes).isEmpty();
        assertThat(member.timer.waiting()).isZero();
    }

    private void look() {
        reconfiguration.tick();
        member.timer.runDue();
    }

    private long add(boolean learner) {
        MemberAddition addition =
                MemberAddition.newBuilder()
                        .addPeerUrls("http://127.0.0.1:1")
                        .setIsLearner(learner)
                        .setLearnersMax(1)
                        .build();
        var answer = (MemberAddResponse) carryOut(Command.newBuilder().setMemberAddition(addition));
        return answer.getMember().getID();
    }

    private void remove(long id) {
        carryOut(Command.newBuilder().setMemberRemoval(MemberRemoval.newBuilder().setId(id)));
    }

    private Message carryOut(Command.Builder command) {
        Message answer = member.carryOut(command.build());
        cluster.refresh();
        return answer;
    }
}
