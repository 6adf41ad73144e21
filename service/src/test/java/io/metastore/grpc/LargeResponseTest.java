package io.metastore.grpc;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.KVGrpc.KVImplBase;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.netty.buffer.PoolArenaMetric;
import io.netty.buffer.PooledByteBufAllocator;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientRequest;
import java.util.Arrays;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Responses that wait outside the heap until the client reads them. */
@Tag("slow")
final class LargeResponseTest {
    private static final long PATIENCE_NANOS = TimeUnit.SECONDS.toNanos(120);

    private static RangeResponse response(long bytes) {
        byte[] value = new byte[Math.toIntExact(bytes)];
        for (int i = 0; i < value.length; i++) {
            value[i] = (byte) (i % 251);
        }
        KeyValue entry = KeyValue.newBuilder().setValue(ByteString.copyFrom(value)).build();
        return RangeResponse.newBuilder().addKvs(entry).build();
    }

    private static HttpClientRequest call(GrpcFixture server) {
        return GrpcFixture.call(server.client(false), "etcdserverpb.KV/Range");
    }

    /** The service answers with as many bytes as the limit says. */
    private static Buffer ask(long bytes) {
        byte[] request = RangeRequest.newBuilder().setLimit(bytes).build().toByteArray();
        return GrpcFixture.message(0, request);
    }

    @ParameterizedTest
    @ValueSource(longs = {1_000, 100_000, 1_000_000, 5_000_000})
    void every_byte_arrives(long bytes) {
        try (var server = new GrpcFixture(List.of(new Keys()))) {
            Buffer body = GrpcFixture.await(GrpcFixture.exchange(call(server), ask(bytes)));
            Buffer expected = GrpcFixture.message(0, response(bytes).toByteArray());
            assertThat(body.length()).isEqualTo(expected.length());
            assertThat(Arrays.mismatch(body.getBytes(), expected.getBytes())).isEqualTo(-1);
            assertThat(server.uncaught).isEmpty();
        }
    }

    @Test
    void their_memory_is_free_again_when_a_client_leaves_without_reading() {
        long before = allocations();
        try (var server = new GrpcFixture(List.of(new Keys()))) {
            for (int i = 0; i < 20; i++) {
                var call = call(server);
                call.end(ask(1_000_000));
                GrpcFixture.await(call.response()).pause();
            }
            assertThat(allocations()).isGreaterThan(before);
        }
        long deadline = System.nanoTime() + PATIENCE_NANOS;
        while (allocations() > before && System.nanoTime() - deadline < 0) {
            LockSupport.parkNanos(1_000_000);
        }
        assertThat(allocations()).isLessThanOrEqualTo(before);
    }

    /** Large pieces of memory that are in use outside the heap. */
    private static long allocations() {
        return PooledByteBufAllocator.DEFAULT.metric().directArenas().stream()
                .mapToLong(PoolArenaMetric::numActiveNormalAllocations)
                .sum();
    }

    private static final class Keys extends KVImplBase {
        @Override
        public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
            observer.onNext(response(request.getLimit()));
            observer.onCompleted();
        }
    }
}
