package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.node.Tenant;
import io.metastore.watch.WatchHub;
import io.quarkus.grpc.GrpcService;

/** {@code etcdserverpb.Watch}. Event loop. */
@GrpcService
public final class WatchGrpcService extends WatchGrpc.WatchImplBase {
    private final Calls calls;
    private final WatchHub hub;

    WatchGrpcService(Calls calls, Tenant tenant) {
        this.calls = calls;
        hub = tenant.watches();
    }

    @Override
    public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> observer) {
        return new WatchCall(
                calls.client(), hub, (ServerCallStreamObserver<WatchResponse>) observer);
    }
}
