package io.metastore.operator.kube;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.NettyChannelBuilder;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;

/** Single keys of one member. A channel is used for one call and closed. */
final class Kv {
    private static final long CALL_SECONDS_MAX = 5;

    private Kv() {}

    static void put(String address, String key, String value) {
        put(plain(address), key, value);
    }

    static void put(ManagedChannel channel, String key, String value) {
        PutRequest request =
                PutRequest.newBuilder()
                        .setKey(ByteString.copyFromUtf8(key))
                        .setValue(ByteString.copyFromUtf8(value))
                        .build();
        call(channel, kv -> kv.put(request).getHeader().getRevision());
    }

    static void delete(ManagedChannel channel, String key) {
        var request = DeleteRangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        call(channel, kv -> kv.deleteRange(request).getDeleted());
    }

    /** The value of a key; empty when there is none or nobody answers. */
    static String get(String address, String key) {
        return get(plain(address), key);
    }

    /** The value of a key; empty when there is none or nobody answers. */
    static String get(ManagedChannel channel, String key) {
        RangeRequest request =
                RangeRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build();
        try {
            return call(channel, kv -> kv.range(request)).getKvsList().stream()
                    .map(pair -> pair.getValue().toStringUtf8())
                    .findFirst()
                    .orElse("");
        } catch (StatusRuntimeException e) {
            return "";
        }
    }

    /** Without TLS. */
    static ManagedChannel plain(String address) {
        return NettyChannelBuilder.forTarget("dns:///" + address).usePlaintext().build();
    }

    private static <T> T call(ManagedChannel channel, Function<KVGrpc.KVBlockingStub, T> call) {
        try {
            return call.apply(
                    KVGrpc.newBlockingStub(channel)
                            .withDeadlineAfter(CALL_SECONDS_MAX, TimeUnit.SECONDS));
        } finally {
            channel.shutdownNow();
        }
    }
}
