package io.metastore.grpc.interceptor;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.stub.StreamObserver;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.etcdserverpb.KVGrpc.KVImplBase;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.grpc.GrpcFixture;
import io.metastore.node.replication.LeaderPresence;
import java.util.List;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.LinkedBlockingQueue;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

final class CallContextTest {
    private final BlockingQueue<String> hosts = new LinkedBlockingQueue<>();

    /** Clients take turns for the log by their addresses, with and without authentication. */
    @Test
    @Tag("slow")
    void a_write_shows_where_it_comes_from() {
        var interceptor =
                new CallRules(
                        () -> LeaderPresence.KNOWN,
                        () -> false,
                        new CertificateUsers(false),
                        StandbyState::getDefaultInstance);
        try (var server = new GrpcFixture(List.of(new Keys()), interceptor)) {
            call(server, "etcdserverpb.KV/Put");
            call(server, "etcdserverpb.KV/Range");
        }
        assertThat(hosts).containsExactly("127.0.0.1", "");
    }

    private static void call(GrpcFixture server, String method) {
        var call = GrpcFixture.call(server.client(false), method);
        call.end(GrpcFixture.message(0, new byte[0]));
        GrpcFixture.await(call.response());
    }

    private final class Keys extends KVImplBase {
        @Override
        public void put(PutRequest request, StreamObserver<PutResponse> observer) {
            answer(PutResponse.getDefaultInstance(), observer);
        }

        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            answer(RangeResponse.getDefaultInstance(), observer);
        }

        private <A> void answer(A response, StreamObserver<A> observer) {
            hosts.add(Presented.current().origin().host());
            observer.onNext(response);
            observer.onCompleted();
        }
    }
}
