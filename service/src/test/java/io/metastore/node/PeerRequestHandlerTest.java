package io.metastore.node;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import io.metastore.member.Identity;
import io.metastore.node.membership.ClusterView;
import io.metastore.node.membership.MembershipController;
import io.metastore.node.membership.PeerPort;
import io.metastore.node.membership.Placement;
import io.metastore.node.membership.ReconfigurationRules;
import io.metastore.peer.ClusterRequest;
import io.metastore.peer.ClusterResponse;
import io.metastore.peer.PeerRequest;
import io.metastore.peer.ProgressRequest;
import io.metastore.peer.ProgressResponse;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.junit.jupiter.api.Test;

final class PeerRequestHandlerTest {
    private static final PeerRequest PROGRESS =
            PeerRequest.newBuilder().setProgress(ProgressRequest.getDefaultInstance()).build();
    private static final PeerRequest CLUSTER =
            PeerRequest.newBuilder().setCluster(ClusterRequest.getDefaultInstance()).build();

    private final ReplicaFixture member = new ReplicaFixture(1);
    private final PeerRequestHandler handler =
            new PeerRequestHandler(
                    ProgressResponse::getDefaultInstance,
                    null,
                    new MembershipController(
                            new ClusterView(
                                    new Identity(9, 1, "one", List.of(), List.of()),
                                    member.members,
                                    Placement.DEFAULT),
                            new ReconfigurationRules(true, 1, 1_000, false, PeerPort.OPEN),
                            member.consensus,
                            member.leadership,
                            member.environment.environment()),
                    null,
                    null,
                    null,
                    null);

    @Test
    void a_process_that_is_no_member_may_only_ask_for_the_cluster()
            throws InvalidProtocolBufferException {
        byte[] response =
                handler.handleStranger(CLUSTER.toByteArray()).toCompletableFuture().join();

        assertThat(ClusterResponse.parseFrom(response).getClusterId()).isEqualTo(9);
        assertThat(handler.handleStranger(PROGRESS.toByteArray()).toCompletableFuture())
                .isCompletedExceptionally();
        assertThat(handler.handleAsMember(PROGRESS.toByteArray()).toCompletableFuture())
                .isCompleted();
    }

    @Test
    void a_request_that_only_newer_members_know_fails() {
        UnknownFieldSet newer =
                UnknownFieldSet.newBuilder()
                        .addField(99, UnknownFieldSet.Field.newBuilder().addVarint(1).build())
                        .build();
        byte[] request = PeerRequest.newBuilder().setUnknownFields(newer).build().toByteArray();
        CompletableFuture<byte[]> response = handler.handleAsMember(request).toCompletableFuture();

        assertThat(response).isCompletedExceptionally();
    }
}
