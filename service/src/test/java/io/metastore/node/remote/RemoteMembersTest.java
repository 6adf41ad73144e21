package io.metastore.node.remote;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.EtcdError;
import io.metastore.node.FakeConsensus;
import io.metastore.node.access.Caller;
import io.metastore.node.membership.PeerRequestSender;
import io.metastore.node.replication.Leadership;
import io.metastore.peer.PeerRequest;
import io.metastore.peer.RequestOutcome;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.Test;

/** What a client learns of a request that another member answers. */
final class RemoteMembersTest {
    private static final Caller CALLER = Caller.ofMember(Runnable::run);

    private final FakeConsensus consensus = new FakeConsensus();
    private final Leadership leadership = new Leadership(() -> 0, 1_000);
    private final RemoteMembers remote =
            new RemoteMembers(leadership, new PeerRequestSender(consensus), 1_000);
    private final List<Long> asked = new ArrayList<>();

    @Test
    void the_leader_is_asked_to_hand_over() throws Exception {
        leadership.set(new Leadership.Leader(7, 1, false));
        List<PeerRequest> requests = new ArrayList<>();
        consensus.memberCalls =
                (member, request) -> {
                    asked.add(member);
                    requests.add(parsed(request));
                    return CompletableFuture.completedFuture(new byte[0]);
                };

        remote.moveLeader(9, CALLER).toCompletableFuture().get();

        assertThat(asked).containsExactly(7L);
        assertThat(requests.get(0).getLeadershipTransfer().getTargetId()).isEqualTo(9);
    }

    @Test
    void the_client_gets_the_error_of_the_other_member() {
        answerWith(RequestOutcomes.of(EtcdError.BAD_LEADER_TRANSFEREE.exception()));
        assertFailure(remote.defragment(3, CALLER), EtcdError.BAD_LEADER_TRANSFEREE);
        answerWith(RequestOutcome.newBuilder().setError("A_LATER_VERSION_KNOWS_IT").build());
        assertFailure(remote.defragment(3, CALLER), EtcdError.CANCELED);
    }

    @Test
    void without_an_answer_the_outcome_is_unknown() {
        consensus.memberCalls =
                (member, request) -> CompletableFuture.failedFuture(new IllegalStateException());
        assertFailure(remote.defragment(3, CALLER), EtcdError.TIMEOUT_DUE_TO_CONNECTION_LOST);
    }

    @Test
    void without_a_leader_nobody_is_asked() {
        consensus.memberCalls =
                (member, request) -> {
                    asked.add(member);
                    return CompletableFuture.completedFuture(new byte[0]);
                };

        assertFailure(remote.moveLeader(9, CALLER), EtcdError.NO_LEADER);
        assertThat(asked).isEmpty();
    }

    private void answerWith(RequestOutcome outcome) {
        consensus.memberCalls =
                (member, request) -> CompletableFuture.completedFuture(outcome.toByteArray());
    }

    private static PeerRequest parsed(byte[] request) {
        try {
            return PeerRequest.parseFrom(request);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException(e);
        }
    }

    private static void assertFailure(CompletionStage<?> request, EtcdError error) {
        assertThatThrownBy(() -> request.toCompletableFuture().join())
                .hasMessageContaining(error.message());
    }
}
