package io.metastore.cli.archive;

import com.google.common.util.concurrent.Futures;
import com.google.common.util.concurrent.ListenableFuture;
import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;

/**
 * Small values that nobody watches, as applications write them: now from one client, now from
 * hundreds at once. They make deep trees and long entries, which the {@link TrainingLoad} has not.
 */
final class SmallRequests {
    private static final int KEYS = 20_000;
    private static final int VALUE_BYTES_MAX = 512;
    private static final int CROWD = 200;
    private static final int LONE_REQUESTS = 10;

    private final ManagedChannel channel;
    private final Random random = new Random(0);

    private SmallRequests(ManagedChannel channel) {
        this.channel = channel;
    }

    /** Sends about so many requests. */
    static void run(TrainingMember member, int requests) throws IOException {
        var load = new SmallRequests(TrainingLoad.connect(member, false));
        try {
            for (int sent = 0; sent < requests; sent += CROWD + LONE_REQUESTS) {
                load.sendAtOnce(CROWD);
                for (int lone = 0; lone < LONE_REQUESTS; lone++) {
                    load.sendAtOnce(1);
                }
            }
        } catch (ExecutionException e) {
            throw new TrainingFailure("a request has failed: " + e.getMessage());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new TrainingFailure("interrupted");
        } finally {
            load.channel.shutdownNow();
        }
    }

    private void sendAtOnce(int requests) throws ExecutionException, InterruptedException {
        var keys = KVGrpc.newFutureStub(channel).withDeadlineAfter(2, TimeUnit.MINUTES);
        List<ListenableFuture<?>> responses = new ArrayList<>();
        while (responses.size() < requests) {
            responses.add(send(keys));
        }
        Futures.allAsList(responses).get();
    }

    private ListenableFuture<?> send(KVGrpc.KVFutureStub keys) {
        var key = ByteString.copyFromUtf8("/small/" + random.nextInt(KEYS));
        byte[] value = new byte[random.nextInt(VALUE_BYTES_MAX)];
        random.nextBytes(value);
        var put = PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value));
        var range = RangeRequest.newBuilder().setKey(key);
        return switch (random.nextInt(8)) {
            case 0 -> keys.range(range.build());
            case 1 -> keys.range(range.setSerializable(true).build());
            case 2 ->
                    keys.txn(
                            TxnRequest.newBuilder()
                                    .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                                    .build());
            default -> keys.put(put.build());
        };
    }
}
