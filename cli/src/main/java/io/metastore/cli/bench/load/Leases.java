package io.metastore.cli.bench.load;

import com.google.common.util.concurrent.ListenableFuture;
import io.grpc.Status;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseGrpc;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeResponse;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.flags.CommandFailure;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.stream.IntStream;

/** Manages one lease per client: grants and finally revokes them. */
final class Leases {
    /** Maximum number of concurrent grants. */
    private static final int GRANTS_MAX = 64;

    private final LoadContext context;
    private final long timeToLiveSeconds;
    private final List<Long> ids = new ArrayList<>();

    Leases(LoadContext context, long timeToLiveSeconds) {
        this.context = context;
        this.timeToLiveSeconds = timeToLiveSeconds;
    }

    /**
     * Grants a lease for each client.
     *
     * @return their IDs, by client
     * @throws CommandFailure if a lease cannot be granted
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
            throw new CommandFailure("interrupted while granting leases", e);
        }
    }

    /** Revokes the leases within a short time. The rest will expire. */
    void revoke() {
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
}
