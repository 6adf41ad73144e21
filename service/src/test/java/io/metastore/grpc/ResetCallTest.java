package io.metastore.grpc;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.KVGrpc.KVImplBase;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The beginning of a large response may still wait for the socket when its call is reset. */
final class ResetCallTest {
    private static final int BYTES = 1_000_000;

    /** Odd numbers up to this one; more than the sockets buffer. */
    private static final int CALLS = 5;

    private final CountDownLatch resetsHandled = new CountDownLatch(1);

    private static byte[] request(char letter, int bytes) {
        ByteString key = ByteString.copyFromUtf8(String.valueOf(letter));
        return RangeRequest.newBuilder().setKey(key).setLimit(bytes).build().toByteArray();
    }

    @Test
    @Tag("slow")
    void a_client_receives_nothing_that_is_for_others() throws Exception {
        try (var server = new GrpcFixture(List.of(new Letters()));
                var hostile = new RawClient(server.port())) {
            for (int stream = 1; stream <= CALLS; stream += 2) {
                hostile.call(stream, request('a', BYTES));
            }
            assertThat(hostile.nextData()).contains("aaa");
            for (int stream = 1; stream <= CALLS; stream += 2) {
                hostile.reset(stream);
            }
            hostile.call(CALLS + 2, request('c', 1));
            assertThat(resetsHandled.await(120, TimeUnit.SECONDS)).isTrue();

            readMuch(server);

            String data = hostile.nextData();
            while (!data.contains("c")) {
                assertThat(data).doesNotContain("bbb");
                data = hostile.nextData();
            }
        }
    }

    private static void readMuch(GrpcFixture server) {
        for (int i = 0; i < 20; i++) {
            var call = GrpcFixture.call(server.client(false), "etcdserverpb.KV/Range");
            var message = GrpcFixture.message(0, request('b', BYTES));
            GrpcFixture.await(GrpcFixture.exchange(call, message));
        }
    }

    /** Answers with many copies of the key. */
    private final class Letters extends KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            String letter = request.getKey().toStringUtf8();
            if (letter.equals("c")) {
                resetsHandled.countDown();
            }
            String value = letter.repeat((int) request.getLimit());
            var entry = KeyValue.newBuilder().setValue(ByteString.copyFrom(value, US_ASCII));
            observer.onNext(RangeResponse.newBuilder().addKvs(entry).build());
            observer.onCompleted();
        }
    }
}
