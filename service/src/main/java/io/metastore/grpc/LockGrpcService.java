package io.metastore.grpc;

import io.grpc.stub.StreamObserver;
import io.metastore.api.v3lockpb.LockGrpc;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.LockResponse;
import io.metastore.api.v3lockpb.UnlockRequest;
import io.metastore.api.v3lockpb.UnlockResponse;
import io.metastore.node.Tenant;
import io.metastore.node.lock.LockService;
import io.quarkus.grpc.GrpcService;

/** {@code v3lockpb.Lock}. Event loop. */
@GrpcService
public final class LockGrpcService extends LockGrpc.LockImplBase {
    private final Calls calls;
    private final LockService locks;

    LockGrpcService(Calls calls, Tenant tenant) {
        this.calls = calls;
        locks = tenant.locks();
    }

    @Override
    public void lock(LockRequest request, StreamObserver<LockResponse> observer) {
        calls.waiting(request, observer, locks::lock);
    }

    @Override
    public void unlock(UnlockRequest request, StreamObserver<UnlockResponse> observer) {
        calls.unary(request, observer, TextErrors.of(locks::unlock));
    }
}
