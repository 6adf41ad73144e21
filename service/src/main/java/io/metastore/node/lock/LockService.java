package io.metastore.node.lock;

import com.google.protobuf.ByteString;
import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.api.v3lockpb.UnlockResponse;
import io.metastore.node.access.Caller;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionStage;

/**
 * Locks that end with a lease. Stages complete on the executor of the caller, with the response or
 * an {@code EtcdException}.
 */
public final class LockService {
    private final LockEnvironment environment;

    public LockService(LockEnvironment environment) {
        this.environment = environment;
    }

    /**
     * Waits until the lease of the request owns the lock. If it does already, the response is the
     * same as before.
     *
     * <p>Without a lease, the request gets a new one for 60 seconds. Nobody renews it, so the lock
     * ends after that time.
     *
     * <p>To give up, cancel the future on the executor of the caller. The request then leaves the
     * queue.
     */
    public CompletableFuture<LockResponse> lock(LockRequest request, Caller caller) {
        return new Waiter<>(environment, caller, wish(request), LockService::owned).start();
    }

    /**
     * A lock that a request has got.
     *
     * @param fencingToken grows with each owner
     */
    public record Owned(ByteString key, long fencingToken, long revision) {}

    /**
     * Like {@link #lock}, with a limit. It always looks once whether the lock is free.
     *
     * @param timeIsUp completes on the executor of the caller
     * @return empty if another lease still has the lock then
     */
    public CompletableFuture<Optional<Owned>> lockUntil(
            LockRequest request, Caller caller, CompletionStage<?> timeIsUp) {
        var waiter =
                new Waiter<>(
                        environment,
                        caller,
                        wish(request),
                        (place, header) ->
                                Optional.of(
                                        new Owned(
                                                place.key(),
                                                place.createRevision(),
                                                header.getRevision())));
        timeIsUp.thenRun(() -> waiter.waitNoLonger(Optional.empty()));
        return waiter.start();
    }

    private static Waiter.Wish wish(LockRequest request) {
        return new Waiter.Wish(
                request.getName(), request.getLease(), null, EtcdError.MUTEX_SESSION_EXPIRED);
    }

    private static LockResponse owned(Place place, ResponseHeader header) {
        return LockResponse.newBuilder().setHeader(header).setKey(place.key()).build();
    }

    /** Deletes the key of a lock, so that the next request in the queue owns it. */
    public CompletionStage<UnlockResponse> unlock(UnlockRequest request, Caller caller) {
        var deletion = DeleteRangeRequest.newBuilder().setKey(request.getKey()).build();
        return environment
                .kv()
                .deleteRange(deletion, caller)
                .thenApply(done -> UnlockResponse.newBuilder().setHeader(done.getHeader()).build());
    }
}
