package io.metastore.cli.tool.feed;

import com.google.protobuf.ByteString;
import io.grpc.CallOptions;
import io.grpc.Channel;
import io.grpc.Status;
import io.grpc.StatusException;
import io.grpc.StatusRuntimeException;
import io.grpc.stub.BlockingClientCall;
import io.grpc.stub.ClientCalls;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Future;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;
import org.jspecify.annotations.Nullable;

/** Waits for the responses of a member. Each failure is a {@link StatusRuntimeException}. */
public final class Replies {
    /** As the start or the end of a range, it stands for all keys. */
    public static final ByteString ALL = ByteString.copyFrom(new byte[1]);

    private Replies() {}

    static <T> T await(Future<T> response) throws InterruptedException {
        try {
            return response.get();
        } catch (ExecutionException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    /** Opens a watch from the first key on. */
    public static BlockingClientCall<WatchRequest, WatchResponse> watch(
            Channel channel, ConnectionOptions options, ByteString end, long revision)
            throws InterruptedException {
        var call =
                ClientCalls.blockingBidiStreamingCall(
                        channel, WatchGrpc.getWatchMethod(), CallOptions.DEFAULT);
        var create =
                WatchCreateRequest.newBuilder()
                        .setKey(ALL)
                        .setRangeEnd(end)
                        .setStartRevision(revision)
                        .setFragment(true);
        try {
            call.write(
                    WatchRequest.newBuilder().setCreateRequest(create).build(),
                    options.commandTimeout().toMillis(),
                    TimeUnit.MILLISECONDS);
            return call;
        } catch (StatusException | TimeoutException e) {
            throw Status.fromThrowable(e).asRuntimeException();
        }
    }

    /** Null if nothing arrives in time. */
    public static @Nullable WatchResponse next(
            BlockingClientCall<WatchRequest, WatchResponse> call, long millis)
            throws InterruptedException {
        try {
            WatchResponse response = call.read(millis, TimeUnit.MILLISECONDS);
            if (response == null) {
                throw failure("the member has ended the watch");
            }
            return response;
        } catch (TimeoutException quiet) {
            return null;
        } catch (StatusException e) {
            throw e.getStatus().asRuntimeException();
        }
    }

    public static StatusRuntimeException failure(String reason) {
        return Status.ABORTED.withDescription(reason).asRuntimeException();
    }
}
