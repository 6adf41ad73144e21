package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.etcdserverpb.AuthGrpc;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.AuthenticateResponse;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.grpc.interceptor.CallRules;
import io.metastore.grpc.interceptor.CertificateUsers;
import io.metastore.node.replication.Leadership;
import io.metastore.node.replication.Leadership.Leader;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientResponse;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** Clients that require a leader, at a member that loses it. */
final class LostLeaderTest {
    private static final int SECONDS_MAX = 120;

    private final AtomicLong nowNanos = new AtomicLong();
    private final Leadership leadership = new Leadership(nowNanos::get, 1_000);
    private final CallRules interceptor =
            new CallRules(
                    leadership::presence,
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
            var response = requiringLeader(client, "v3lockpb.Lock/Lock");
            assertThat(waiting.await(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();

            leadership.set(new Leader(0, 1, false));
            for (int i = 0; i < CallRules.CHECKS_WITHOUT_LEADER_MAX; i++) {
                interceptor.checkLeader();
            }
            assertNoLeader(response);
            assertThat(givenUp.await(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
        }
    }

    @Test
    void a_new_call_is_accepted_for_an_election_timeout_if_it_may_last_for_ever() throws Exception {
        leadership.set(new Leader(1, 1, false));
        leadership.set(new Leader(0, 1, false));
        try (GrpcFixture server = new GrpcFixture(List.of(new Locks()), interceptor)) {
            HttpClient client = server.client(false);
            nowNanos.set(TimeUnit.MILLISECONDS.toNanos(999));
            var accepted = requiringLeader(client, "v3lockpb.Lock/Lock");
            assertThat(waiting.await(SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
            assertNoLeader(requiringLeader(client, "v3lockpb.Lock/Unlock"));

            nowNanos.set(TimeUnit.MILLISECONDS.toNanos(1_000));
            assertNoLeader(requiringLeader(client, "v3lockpb.Lock/Lock"));
            assertThat(accepted.isComplete()).isFalse();

            for (int i = 0; i < CallRules.CHECKS_WITHOUT_LEADER_MAX; i++) {
                interceptor.checkLeader();
            }
            assertNoLeader(accepted);
        }
    }

    @Test
    void a_client_can_sign_in_for_such_a_call() {
        leadership.set(new Leader(1, 1, false));
        leadership.set(new Leader(0, 1, false));
        try (GrpcFixture server = new GrpcFixture(List.of(new SignIns()), interceptor)) {
            HttpClient client = server.client(false);
            var accepted = requiringLeader(client, "etcdserverpb.Auth/Authenticate");
            assertThat(GrpcFixture.await(accepted).getHeader("grpc-message")).isEqualTo("reached");

            nowNanos.set(TimeUnit.MILLISECONDS.toNanos(1_000));
            assertNoLeader(requiringLeader(client, "etcdserverpb.Auth/Authenticate"));
        }
    }

    private static Future<HttpClientResponse> requiringLeader(HttpClient client, String method) {
        var call = GrpcFixture.call(client, method).putHeader("hasleader", "true");
        call.end(GrpcFixture.message(0, new byte[0]));
        return call.response();
    }

    private static void assertNoLeader(Future<HttpClientResponse> response) {
        assertThat(GrpcFixture.await(response).getHeader("grpc-message"))
                .isEqualTo("etcdserver: no leader");
    }

    private static final class SignIns extends AuthGrpc.AuthImplBase {
        @Override
        public void authenticate(
                AuthenticateRequest request, StreamObserver<AuthenticateResponse> observer) {
            observer.onError(Status.INVALID_ARGUMENT.withDescription("reached").asException());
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
