package io.metastore.cli.archive;

import com.google.protobuf.ByteString;
import io.grpc.ManagedChannel;
import io.grpc.StatusRuntimeException;
import io.grpc.netty.GrpcSslContexts;
import io.grpc.netty.NettyChannelBuilder;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.jdk.Threads;
import java.io.File;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.TimeUnit;

/**
 * Everyday requests of several clients. Java optimizes for the branches and types that it has seen
 * here, and begins anew with each method that meets others. So variety matters more than number.
 */
final class TrainingLoad {
    /** Each has a connection of its own. The first uses TLS, and the last the other member. */
    private static final int CLIENTS = 4;

    private static final int KEYS = 100;
    private static final int PAGE_KEYS = 20;
    private static final int COMPACTION_STEPS = 250;
    private static final long TTL_SECONDS = 3600;

    /** A slow machine trains less, not longer. */
    private static final Duration TIME_MAX = Duration.ofSeconds(40);

    private final ManagedChannel channel;
    private final ByteString prefix;
    private final ByteString end;
    private final Random random;
    private final long[] revisions = new long[KEYS];
    private final boolean compacts;
    private long lease;
    private long newest;
    private long old;

    private TrainingLoad(ManagedChannel channel, int number) {
        this.channel = channel;
        this.prefix = ByteString.copyFromUtf8("/load/" + number + "/");
        this.end = ByteString.copyFromUtf8("/load/" + number + "0");
        this.random = new Random(number);
        this.compacts = number == 0;
    }

    /** Sends about so many writes, and some reads. */
    static void run(TrainingMember member, TrainingMember partner, int writes) throws IOException {
        List<CompletableFuture<Void>> clients = new ArrayList<>();
        for (int number = 0; number < CLIENTS; number++) {
            var channel = connect(number == CLIENTS - 1 ? partner : member, number == 0);
            var load = new TrainingLoad(channel, number);
            clients.add(
                    CompletableFuture.runAsync(
                                    () -> load.send(writes / CLIENTS),
                                    task -> Threads.start("training", task))
                            .whenComplete((done, failure) -> channel.shutdownNow()));
        }
        try {
            clients.forEach(CompletableFuture::join);
        } catch (CompletionException e) {
            if (e.getCause() instanceof StatusRuntimeException failure) {
                throw new TrainingFailure("a request has failed: " + failure.getMessage());
            }
            throw e;
        }
    }

    static ManagedChannel connect(TrainingMember member, boolean tls) throws IOException {
        var builder =
                NettyChannelBuilder.forAddress(
                                "127.0.0.1", tls ? member.tlsPort() : member.plainPort())
                        .proxyDetector(address -> null)
                        .directExecutor();
        if (!tls) {
            return builder.usePlaintext().build();
        }
        var context = GrpcSslContexts.forClient().trustManager(new File(member.file("ca.crt")));
        context.keyManager(
                new File(member.file("member.crt")), new File(member.file("member.key")));
        return builder.sslContext(context.build()).build();
    }

    private KVGrpc.KVBlockingStub keys() {
        return KVGrpc.newBlockingStub(channel).withDeadlineAfter(2, TimeUnit.MINUTES);
    }

    private void send(int writes) {
        long deadline = System.nanoTime() + TIME_MAX.toNanos();
        lease =
                LeaseGrpc.newBlockingStub(channel)
                        .withDeadlineAfter(2, TimeUnit.MINUTES)
                        .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(TTL_SECONDS).build())
                        .getID();
        watch();
        for (int step = 1; step <= writes && System.nanoTime() - deadline < 0; step++) {
            int number = random.nextInt(KEYS);
            ByteString key = prefix.concat(ByteString.copyFromUtf8("object-" + number));
            write(number, key);
            if (step % 4 == 0) {
                read(key);
            }
            if (compacts && step % COMPACTION_STEPS == 0) {
                compact();
            }
        }
    }

    private void watch() {
        var create = WatchCreateRequest.newBuilder().setKey(prefix).setRangeEnd(end);
        WatchGrpc.newStub(channel)
                .watch(new Discarding())
                .onNext(WatchRequest.newBuilder().setCreateRequest(create.setPrevKv(true)).build());
    }

    private void write(int number, ByteString key) {
        var value = new byte[1 << (5 + random.nextInt(8))];
        random.nextBytes(value);
        var put = PutRequest.newBuilder().setKey(key).setValue(ByteString.copyFrom(value));
        put.setLease(number % 4 == 0 ? lease : 0);
        int kind = random.nextInt(10);
        if (kind == 0) {
            // The next transaction on this key finds another revision than it expects.
            var unused = keys().put(put.build());
            return;
        }
        var change = RequestOp.newBuilder().setRequestPut(put);
        if (kind == 1) {
            change.setRequestDeleteRange(DeleteRangeRequest.newBuilder().setKey(key));
        }
        var txn = TxnRequest.newBuilder().addSuccess(change);
        txn.addCompareBuilder()
                .setKey(key)
                .setTarget(Compare.CompareTarget.MOD)
                .setModRevision(revisions[number]);
        if (kind != 2) {
            txn.addFailureBuilder().getRequestRangeBuilder().setKey(key);
        }
        TxnResponse response = keys().txn(txn.build());
        newest = response.getHeader().getRevision();
        if (response.getSucceeded()) {
            revisions[number] = kind == 1 ? 0 : newest;
        } else if (response.getResponsesCount() > 0) {
            var found = response.getResponses(0).getResponseRange();
            revisions[number] = found.getKvsCount() == 0 ? 0 : found.getKvs(0).getModRevision();
        }
    }

    private void read(ByteString key) {
        var range = RangeRequest.newBuilder().setKey(key);
        int kind = random.nextInt(8);
        if (kind < 3) {
            range.setRangeEnd(end).setLimit(PAGE_KEYS).setCountOnly(kind == 0);
            // Nobody else compacts, so only this client knows that its revision still exists.
            range.setRevision(compacts && kind == 1 ? old : 0);
        }
        var unused = keys().range(range.build());
    }

    private void compact() {
        if (old > 0) {
            var unused = keys().compact(CompactionRequest.newBuilder().setRevision(old).build());
        }
        old = newest;
    }

    private static final class Discarding implements StreamObserver<WatchResponse> {
        @Override
        public void onNext(WatchResponse response) {}

        @Override
        public void onError(Throwable closed) {}

        @Override
        public void onCompleted() {}
    }
}
