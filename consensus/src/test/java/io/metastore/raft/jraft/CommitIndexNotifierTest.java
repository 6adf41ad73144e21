package io.metastore.raft.jraft;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.Status;
import com.alipay.sofa.jraft.entity.PeerId;
import com.alipay.sofa.jraft.error.RaftError;
import com.alipay.sofa.jraft.rpc.RpcRequests.AppendEntriesResponse;
import com.alipay.sofa.jraft.rpc.RpcResponseClosure;
import io.metastore.raft.jraft.network.ExtraFields;
import io.metastore.raft.jraft.network.PeerIds;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

class CommitIndexNotifierTest {
    private static final PeerId SELF = PeerIds.peerId(1);
    private static final PeerId NEAR = PeerIds.peerId(2);
    private static final PeerId FAR = PeerIds.peerId(3);
    private static final List<PeerId> GROUP = List.of(SELF, NEAR, FAR);
    private static final Status LOST = new Status(RaftError.EHOSTDOWN, "gone");

    private static final AppendEntriesResponse TAKEN =
            AppendEntriesResponse.newBuilder().setTerm(1).setSuccess(true).build();

    private record Sent(PeerId to, RpcResponseClosure<AppendEntriesResponse> done) {}

    private final List<Sent> sent = new ArrayList<>();
    private final CommitIndexNotifier notifier =
            new CommitIndexNotifier((to, done) -> sent.add(new Sent(to, done)));

    private void bothHave(long index) {
        notifier.matched(NEAR, index);
        notifier.matched(FAR, index);
    }

    private void committed(long index) {
        notifier.committed(GROUP, SELF, index);
    }

    private void answer(int number, Status status) {
        sent.get(number).done().setResponse(TAKEN);
        sent.get(number).done().run(status);
    }

    private List<PeerId> told() {
        return sent.stream().map(Sent::to).toList();
    }

    @Test
    void every_other_member_is_notified() {
        bothHave(7);
        committed(7);
        assertThat(told()).containsExactly(NEAR, FAR);
    }

    @Test
    void an_older_follower_is_notified_again_once_it_has_the_entry() {
        bothHave(6);
        committed(7);
        sent.get(0)
                .done()
                .setResponse((AppendEntriesResponse) ExtraFields.withCommittedIndex(TAKEN, 7));
        sent.get(0).done().run(Status.OK());
        answer(1, Status.OK());
        assertThat(told()).containsExactly(NEAR, FAR);

        bothHave(7);
        assertThat(told()).containsExactly(NEAR, FAR, FAR);
    }

    @Test
    void a_follower_that_is_far_behind_is_not_notified() {
        notifier.matched(NEAR, 1000);
        committed(1000);

        assertThat(told()).containsExactly(NEAR);
    }

    @Test
    void one_more_heartbeat_covers_everything_committed_meanwhile() {
        bothHave(9);
        committed(7);
        committed(8);
        committed(9);
        assertThat(sent).hasSize(2);

        answer(0, Status.OK());
        assertThat(told()).containsExactly(NEAR, FAR, NEAR);
        answer(2, Status.OK());
        assertThat(sent).hasSize(3);
    }

    @Test
    void no_heartbeat_is_sent_without_a_new_commit() {
        bothHave(7);
        committed(7);
        answer(0, Status.OK());
        answer(1, Status.OK());
        committed(7);
        bothHave(8);
        assertThat(sent).hasSize(2);

        committed(8);
        assertThat(sent).hasSize(4);
    }

    @Test
    void an_unreachable_member_is_notified_of_the_next_commit() {
        bothHave(9);
        committed(7);
        committed(8);
        answer(1, LOST);
        assertThat(sent).hasSize(2);

        committed(9);
        assertThat(told()).containsExactly(NEAR, FAR, FAR);
    }
}
