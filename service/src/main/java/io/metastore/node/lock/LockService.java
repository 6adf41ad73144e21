package io.metastore.node.lock;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.ResponseHeader;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.api.v3lockpb.UnlockResponse;
import io.metastore.node.access.Caller;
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
        var wish =
                new Waiter.Wish(
                        request.getName(),
                        request.getLease(),
                        null,
                        EtcdError.MUTEX_SESSION_EXPIRED);
        return new Waiter<>(environment, caller, wish, LockService::owned).start();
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
