package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.grpc.interceptor.CallRules;
import io.metastore.grpc.interceptor.CertificateUsers;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.Leadership.Leader;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Test;

/** A client that waits for a lock at a member that loses the leader. */
final class LostLeaderTest {
    private static final int SECONDS_MAX = 120;

    private final Leadership leadership = new Leadership(() -> 0, 1_000);
    private final CallRules interceptor =
            new CallRules(
                    leadership::isKnown,
                    () -> false,
                    new CertificateUsers(false),
                    StandbyState::getDefaultInstance);
    private final CountDownLatch waiting = new CountDownLatch(1);
    private final CountDownLatch givenUp = new CountDownLatch(1);

    @Test
    void the_call_ends_if_the_client_requires_a_leader() throws Exception {
        leadership.set(new Leader(1, 1, false));
        try (GrpcFixture server = new GrpcFixture(List.of(new Locks()), interceptor)) {
            HttpClient client = server.client(false);
            var call =
                    GrpcFixture.call(client, "v3lockpb.Lock/Lock").putHeader("hasleader", "true");
            call.end(GrpcFixture.message(0, new byte[0]));
            assertThat(waiting.await(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();

            leadership.set(new Leader(0, 1, false));
            for (int i = 0; i < CallRules.CHECKS_WITHOUT_LEADER_MAX; i++) {
                interceptor.checkLeader();
            }
            HttpClientResponse response = GrpcFixture.await(call.response());
            assertThat(response.getHeader("grpc-message")).isEqualTo("etcdserver: no leader");
            assertThat(givenUp.await(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
        }
    }

    private final class Locks extends LockGrpc.LockImplBase {
        @Override
        public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
            ((ServerCallStreamObserver<LockResponse>) observer)
                    .setOnCancelHandler(givenUp::countDown);
            waiting.countDown();
        }
    }
}
