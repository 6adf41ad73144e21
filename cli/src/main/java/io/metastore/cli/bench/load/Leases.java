package io.metastore.cli.bench.load;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeResponse;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.tool.ToolFailure;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Manages one lease per client: grants, renews and finally revokes them. */
final class Leases {
    /** Number of renewals within the time to live. */
    private static final int RENEWALS = 3;

    /** Maximum number of concurrent grants. */
    private static final int GRANTS_MAX = 64;

    private final LoadContext context;
    private final long timeToLiveSeconds;
    private final List<Long> ids = new ArrayList<>();
    private volatile boolean over;

    Leases(LoadContext context, long timeToLiveSeconds) {
        this.context = context;
        this.timeToLiveSeconds = timeToLiveSeconds;
    }

    /**
     * Grants a lease for each client.
     *
     * @return their IDs, by client
     * @throws ToolFailure if a lease cannot be granted
     */
    List<Long> grant() {
        while (ids.size() < context.clients()) {
            int first = ids.size();
            int end = Math.min(first + GRANTS_MAX, context.clients());
            List<ListenableFuture<LeaseGrantResponse>> answers =
                    IntStream.range(first, end).mapToObj(this::ask).toList();
            for (ListenableFuture<LeaseGrantResponse> answer : answers) {
                ids.add(idOf(answer));
            }
        }
        return List.copyOf(ids);
    }

    private ListenableFuture<LeaseGrantResponse> ask(int client) {
        return LeaseGrpc.newFutureStub(context.connection(client).channel())
                .withDeadlineAfter(context.answerMax().toMillis(), TimeUnit.MILLISECONDS)
                .leaseGrant(LeaseGrantRequest.newBuilder().setTTL(timeToLiveSeconds).build());
    }

    private long idOf(ListenableFuture<LeaseGrantResponse> answer) {
        try {
            return answer.get().getID();
        } catch (ExecutionException e) {
            throw context.connection(ids.size())
                    .failure(Status.fromThrowable(e).asRuntimeException());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new ToolFailure("interrupted while granting leases", e);
        }
    }

    /** Renews all of them until they are revoked. */
    void keepAlive() {
        renewLater();
    }

    private void renewLater() {
        long pause = Duration.ofSeconds(timeToLiveSeconds).toNanos() / RENEWALS;
        context.timer().at(context.nanoTime().getAsLong() + pause, this::renew);
    }

    private void renew() {
        if (over) {
            return;
        }
        for (int i = 0; i < ids.size(); i++) {
            // A new stream for each renewal, so that a broken stream cannot cause lost renewals.
            var stream =
                    LeaseGrpc.newStub(context.connection(i).channel())
                            .leaseKeepAlive(new Ignored<>());
            stream.onNext(LeaseKeepAliveRequest.newBuilder().setID(ids.get(i)).build());
            stream.onCompleted();
        }
        renewLater();
    }

    /** Revokes the leases within a short time. The rest will expire. */
    void revoke() {
        over = true;
        var answers = new CountDownLatch(ids.size());
        for (int i = 0; i < ids.size(); i++) {
            LeaseGrpc.newStub(context.connection(i).channel())
                    .leaseRevoke(
                            LeaseRevokeRequest.newBuilder().setID(ids.get(i)).build(),
                            new UnaryAnswer<LeaseRevokeResponse>(
                                    unused -> answers.countDown(), unused -> answers.countDown()));
        }
        try {
            boolean all = answers.await(context.answerMax().toMillis(), TimeUnit.MILLISECONDS);
            if (all) {
                ids.clear();
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    /** Ignores errors, because operations that need the lease will then fail. */
    private static final class Ignored<T> implements StreamObserver<T> {
        @Override
        public void onNext(T value) {}

        @Override
        public void onError(Throwable failure) {}

        @Override
        public void onCompleted() {}
    }
}
