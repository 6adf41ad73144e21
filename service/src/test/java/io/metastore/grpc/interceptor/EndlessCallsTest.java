package io.metastore.grpc.interceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.BindableService;
import io.grpc.stub.StreamObserver;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.MaintenanceGrpc;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.SnapshotResponse;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.grpc.GrpcFixture;
import io.metastore.grpc.IgnoredRequests;
import io.metastore.node.replication.LeaderPresence;
import io.netty.handler.codec.http2.Http2Error;
import io.vertx.core.Future;
import io.vertx.core.http.HttpClient;
import io.vertx.core.http.HttpClientRequest;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.StreamResetException;
import java.util.List;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class EndlessCallsTest {
    private static final int PATIENCE_SECONDS = 120;
    private static final String UNAVAILABLE = "14";

    private final Semaphore started = new Semaphore(0);
    private final CallRules calls =
            new CallRules(
                    () -> LeaderPresence.KNOWN,
                    () -> false,
                    new CertificateUsers(false),
                    StandbyState::getDefaultInstance);
    private final GrpcFixture server =
            new GrpcFixture(
                    List.of(
                            new SilentWatch(),
                            new SilentLock(),
                            new SilentLease(),
                            new SilentSnapshot()),
                    calls);
    private final HttpClient client = server.client(false);

    @AfterEach
    void close() {
        server.close();
    }

    /** A watch needs no message to start; the other calls start with theirs. */
    private Future<HttpClientResponse> call(String method) throws InterruptedException {
        HttpClientRequest request = GrpcFixture.call(client, method);
        request.write(GrpcFixture.message(0, new byte[0]));
        assertThat(started.tryAcquire(PATIENCE_SECONDS, TimeUnit.SECONDS)).isTrue();
        return request.response();
    }

    @Test
    @Tag("slow")
    void only_calls_that_may_last_for_ever_are_ended() throws InterruptedException {
        var watch = call("etcdserverpb.Watch/Watch");
        var lock = call("v3lockpb.Lock/Lock");
        var snapshot = call("etcdserverpb.Maintenance/Snapshot");

        calls.endEndless();

        for (var ended : List.of(watch, lock)) {
            var headers = GrpcFixture.await(ended).headers();
            assertThat(headers.get("grpc-status")).isEqualTo(UNAVAILABLE);
            assertThat(headers.get("grpc-message")).isEqualTo("etcdserver: server stopped");
        }
        assertThat(snapshot.isComplete()).isFalse();
    }

    @Test
    @Tag("slow")
    void a_keepalive_without_a_response_is_refused_so_that_grpc_repeats_it()
            throws InterruptedException {
        var keepAlive = call("etcdserverpb.Lease/LeaseKeepAlive");

        calls.endEndless();

        Throwable failure =
                GrpcFixture.await(keepAlive.transform(end -> Future.succeededFuture(end.cause())));
        assertThat(failure)
                .isInstanceOfSatisfying(
                        StreamResetException.class,
                        reset ->
                                assertThat(reset.getCode())
                                        .isEqualTo(Http2Error.REFUSED_STREAM.code()));
    }

    private final class SilentLease extends LeaseGrpc.LeaseImplBase {
        @Override
        public StreamObserver<LeaseKeepAliveRequest> leaseKeepAlive(
                StreamObserver<LeaseKeepAliveResponse> answers) {
            started.release();
            return new IgnoredRequests<>();
        }
    }

    private final class SilentWatch extends WatchGrpc.WatchImplBase implements BindableService {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> answers) {
            started.release();
            return new IgnoredRequests<>();
        }
    }

    private final class SilentLock extends LockGrpc.LockImplBase {
        @Override
        public void lock(LockRequest request, StreamObserver<LockResponse> answers) {
            started.release();
        }
    }

    private final class SilentSnapshot extends MaintenanceGrpc.MaintenanceImplBase {
        @Override
        public void snapshot(SnapshotRequest request, StreamObserver<SnapshotResponse> answers) {
            started.release();
        }
    }
}
