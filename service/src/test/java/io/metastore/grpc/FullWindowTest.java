package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.ForwardingServerCall.SimpleForwardingServerCall;
import io.grpc.Metadata;
import io.grpc.ServerCall;
import io.grpc.ServerCallHandler;
import io.grpc.ServerInterceptor;
import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.node.SoloMember;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClient;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.atomic.AtomicInteger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Calls on a connection whose window others keep full. */
final class FullWindowTest {
    private static final int MESSAGES = 40;

    private final AtomicInteger sent = new AtomicInteger();
    private final CompletableFuture<Integer> shareOfThePatient = new CompletableFuture<>();

    @Test
    @Tag("slow")
    void a_keepalive_does_not_wait_for_room() throws Exception {
        try (var member = new SoloMember();
                var server =
                        new GrpcFixture(SoloServer.services(member.node()), new NeverReady())) {
            var call = GrpcFixture.call(server.client(false), "etcdserverpb.Lease/LeaseKeepAlive");
            byte[] request = LeaseKeepAliveRequest.newBuilder().setID(7).build().toByteArray();

            Buffer body =
                    GrpcFixture.await(GrpcFixture.exchange(call, GrpcFixture.message(0, request)));

            assertThat(LeaseKeepAliveResponse.parseFrom(body.getBytes(5, body.length())).getID())
                    .isEqualTo(7);
        }
    }

    @Test
    void a_stream_that_is_woken_all_the_time_does_not_take_the_room_of_one_that_waits() {
        try (var server = new GrpcFixture(List.of(new Streams()))) {
            HttpClient client = server.client(false);
            for (int i = 0; i < 2; i++) {
                GrpcFixture.call(client, "etcdserverpb.Maintenance/Snapshot")
                        .end(GrpcFixture.message(0, new byte[0]));
            }

            assertThat(GrpcFixture.await(Future.fromCompletionStage(shareOfThePatient)))
                    .isGreaterThan(MESSAGES / 4);
        }
    }

    /** The first stream asks for room in every turn of the event loop. The second waits for it. */
    private final class Streams extends MaintenanceGrpc.MaintenanceImplBase {
        private final SnapshotResponse part =
                SnapshotResponse.newBuilder()
                        .setBlob(ByteString.copyFrom(new byte[70_000]))
                        .build();
        private ServerCallStreamObserver<SnapshotResponse> eager;
        private int patientParts;

        @Override
        public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> responses) {
            var stream = (ServerCallStreamObserver<SnapshotResponse>) responses;
            if (eager == null) {
                eager = stream;
                stream.setOnReadyHandler(
                        () -> {
                            if (patientParts > 0) {
                                send(stream);
                            }
                        });
            } else {
                stream.setOnReadyHandler(() -> patientParts += send(stream));
                askAgainAndAgain();
            }
        }

        private void askAgainAndAgain() {
            send(eager);
            if (sent.get() < MESSAGES) {
                Vertx.currentContext().runOnContext(later -> askAgainAndAgain());
            } else {
                shareOfThePatient.complete(patientParts);
            }
        }

        private int send(ServerCallStreamObserver<SnapshotResponse> stream) {
            if (!stream.isReady()) {
                return 0;
            }
            stream.onNext(part);
            sent.incrementAndGet();
            return 1;
        }
    }

    private static final class NeverReady implements ServerInterceptor {
        @Override
        public <Q, A> ServerCall.Listener<Q> interceptCall(
                ServerCall<Q, A> call, Metadata headers, ServerCallHandler<Q, A> next) {
            return next.startCall(
                    new SimpleForwardingServerCall<>(call) {
                        @Override
                        public boolean isReady() {
                            return false;
                        }
                    },
                    headers);
        }
    }
}
