package io.metastore.grpc;

import io.grpc.stub.StreamObserver;
import io.metastore.api.raftkv.DeleteRequest;
import io.metastore.api.raftkv.DeleteResponse;
import io.metastore.api.raftkv.GetClusterStatusRequest;
import io.metastore.api.raftkv.GetClusterStatusResponse;
import io.metastore.api.raftkv.GetNodeInfoRequest;
import io.metastore.api.raftkv.GetNodeInfoResponse;
import io.metastore.api.raftkv.GetRequest;
import io.metastore.api.raftkv.GetResponse;
import io.metastore.api.raftkv.PutRequest;
import io.metastore.api.raftkv.PutResponse;
import io.metastore.api.raftkv.RaftKVServiceGrpc;
import io.metastore.api.raftkv.ScanRequest;
import io.metastore.api.raftkv.ScanResponse;
import io.metastore.node.Tenant;
import io.metastore.node.raftkv.NodeFacts;
import io.metastore.node.raftkv.RaftKvService;
import io.quarkus.grpc.GrpcService;

/** {@code raftkv.v1.RaftKVService}. Event loop. */
@GrpcService
public final class RaftKvGrpcService extends RaftKVServiceGrpc.RaftKVServiceImplBase {
    private final Calls calls;
    private final RaftKvService service;

    RaftKvGrpcService(Calls calls, Tenant tenant) {
        this.calls = calls;

        service =
                new RaftKvService(
                        tenant.kv(),
                        tenant.repeatableWrites(),
                        tenant.browsing(),
                        new NodeFacts(tenant.member().cluster(), tenant.member().maintenance()));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
        calls.unary(request, observer, service::put);
    }

    @Override
    public void get(GetRequest request, StreamObserver<GetResponse> observer) {
        calls.unary(request, observer, service::get);
    }

    @Override
    public void delete(DeleteRequest request, StreamObserver<DeleteResponse> observer) {
        calls.unary(request, observer, service::delete);
    }

    @Override
    public void scan(ScanRequest request, StreamObserver<ScanResponse> observer) {
        calls.unary(request, observer, service::scan);
    }

    @Override
    public void getClusterStatus(
            GetClusterStatusRequest request, StreamObserver<GetClusterStatusResponse> observer) {
        calls.unary(request, observer, service::clusterStatus);
    }

    @Override
    public void getNodeInfo(
            GetNodeInfoRequest request, StreamObserver<GetNodeInfoResponse> observer) {
        calls.unary(request, observer, service::nodeInfo);
    }
}
