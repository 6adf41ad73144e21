package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.CompactionResponse;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DeleteRangeResponse;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.PutResponse;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.RangeStreamResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.node.Tenant;
import io.metastore.node.kv.KvService;
import io.metastore.node.maintenance.CompactionService;
import io.quarkus.grpc.GrpcService;

/** {@code etcdserverpb.KV}. Event loop. */
@GrpcService
public final class KvGrpcService extends KVGrpc.KVImplBase {
    private final Calls calls;
    private final KvService kv;
    private final CompactionService compactions;

    KvGrpcService(Calls calls, Tenant tenant) {
        this.calls = calls;
        kv = tenant.kv();
        compactions = tenant.compactions();
    }

    @Override
    public void range(RangeRequest request, StreamObserver<RangeResponse> observer) {
        calls.unary(request, observer, kv::range);
    }

    @Override
    public void rangeStream(RangeRequest request, StreamObserver<RangeStreamResponse> observer) {
        RangeStreamCall.start(
                (ServerCallStreamObserver<RangeStreamResponse>) observer,
                () -> calls.client().call(caller -> kv.rangeStream(request, caller)));
    }

    @Override
    public void put(PutRequest request, StreamObserver<PutResponse> observer) {
        calls.unary(request, observer, kv::put);
    }

    @Override
    public void deleteRange(
            DeleteRangeRequest request, StreamObserver<DeleteRangeResponse> observer) {
        calls.unary(request, observer, kv::deleteRange);
    }

    @Override
    public void txn(TxnRequest request, StreamObserver<TxnResponse> observer) {
        calls.unary(request, observer, kv::txn);
    }

    @Override
    public void compact(CompactionRequest request, StreamObserver<CompactionResponse> observer) {
        calls.unary(request, observer, compactions::compact);
    }
}
