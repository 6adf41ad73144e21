package io.metastore.operator.member;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.Server;
import io.grpc.Status;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyServerBuilder;
import io.grpc.stub.StreamObserver;
import io.metastore.api.ErrorReasons;
import io.metastore.api.admin.ErrorReason;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.MoveLeaderResponse;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.operator.certificate.Authority;
import io.metastore.operator.certificate.Issued;
import io.netty.handler.ssl.ClientAuth;
import java.io.ByteArrayInputStream;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Clock;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Connections to a member that requires certificates, by its address. */
@Tag("slow")
final class GrpcMemberCallsTest {
    private static final int ATTEMPTS_MAX = 10;
    private static final String HOST = "demo-client.team.svc";

    private final Authority authority = Authority.create("demo CA", Clock.systemUTC());
    private final GrpcMemberCalls calls = new GrpcMemberCalls();
    private Server member;
    private volatile boolean recovering;

    @BeforeEach
    void start() throws Exception {
        Issued own = authority.issue("demo", List.of(HOST));
        member =
                NettyServerBuilder.forAddress(
                                new InetSocketAddress(InetAddress.getLoopbackAddress(), 0))
                        .sslContext(
                                GrpcSslContexts.forServer(
                                                stream(own.certificate()), stream(own.key()))
                                        .trustManager(stream(authority.own().certificate()))
                                        .clientAuth(ClientAuth.REQUIRE)
                                        .build())
                        .addService(new Maintenance())
                        .build()
                        .start();
    }

    @AfterEach
    void stop() {
        member.shutdownNow();
    }

    private static InputStream stream(String text) {
        return new ByteArrayInputStream(text.getBytes(StandardCharsets.UTF_8));
    }

    private MemberAddress address(Authority issuer, String host) {
        Issued root = issuer.issue("root", List.of());
        String trusted = authority.own().certificate();
        return new MemberAddress(
                "127.0.0.1:" + member.getPort(),
                ClusterTls.of(trusted, root.certificate(), root.key(), host));
    }

    /** The first handshake of a JVM can take seconds on a busy machine. */
    private void reach(MemberAddress address) {
        for (int attempt = 1; attempt < ATTEMPTS_MAX; attempt++) {
            try {
                calls.moveLeader(address, 1);
                return;
            } catch (MemberCallException late) {
                if (late.status().getCode() != Status.Code.DEADLINE_EXCEEDED) {
                    throw late;
                }
                System.out.println("repeating, because " + late.getMessage());
            }
        }
        calls.moveLeader(address, 1);
    }

    @Test
    void a_member_is_recognized_by_the_name_of_its_cluster() {
        reach(address(authority, HOST));

        var otherHost = address(authority, "other-client.team.svc");
        assertThatThrownBy(() -> calls.moveLeader(otherHost, 1))
                .isInstanceOf(MemberCallException.class);
    }

    @Test
    void a_certificate_of_another_cluster_does_not_help() {
        var stranger = address(Authority.create("demo CA", Clock.systemUTC()), HOST);

        assertThatThrownBy(() -> calls.moveLeader(stranger, 1))
                .isInstanceOf(MemberCallException.class);
    }

    @Test
    @Tag("real-time")
    void a_program_without_the_admin_service_is_of_level_0() {
        MemberAddress address = address(authority, HOST);
        reach(address);

        assertThat(calls.report(address).report().flatMap(MemberReport::levels))
                .contains(new MemberLevels(0, 0));
    }

    @Test
    @Tag("real-time")
    void a_member_that_waits_for_a_majority_differs_from_one_that_is_gone() {
        MemberAddress address = address(authority, HOST);
        reach(address);
        recovering = true;

        assertThat(calls.report(address)).isEqualTo(new MemberResponse(Optional.empty(), true));
        member.shutdownNow();
        assertThat(calls.report(address)).isEqualTo(new MemberResponse(Optional.empty(), false));
    }

    private final class Maintenance extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void status(StatusRequest request, StreamObserver<StatusResponse> to) {
            if (recovering) {
                to.onError(
                        ErrorReasons.failure(
                                Status.UNAVAILABLE.withDescription("in other words"),
                                ErrorReason.MEMBER_RECOVERING));
                return;
            }
            to.onNext(StatusResponse.getDefaultInstance());
            to.onCompleted();
        }

        @Override
        public void moveLeader(MoveLeaderRequest request, StreamObserver<MoveLeaderResponse> to) {
            to.onNext(MoveLeaderResponse.getDefaultInstance());
            to.onCompleted();
        }
    }
}
