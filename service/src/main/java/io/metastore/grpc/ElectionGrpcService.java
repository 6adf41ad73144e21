package io.metastore.grpc;

import io.grpc.stub.ServerCallStreamObserver;
import io.grpc.stub.StreamObserver;
import io.metastore.api.v3electionpb.CampaignRequest;
import io.metastore.api.v3electionpb.CampaignResponse;
import io.metastore.api.v3electionpb.ElectionGrpc;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.LeaderResponse;
import io.metastore.api.v3electionpb.ProclaimRequest;
import io.metastore.api.v3electionpb.ProclaimResponse;
import io.metastore.api.v3electionpb.ResignRequest;
import io.metastore.api.v3electionpb.ResignResponse;
import io.metastore.node.Tenant;
import io.metastore.node.lock.ElectionService;
import io.quarkus.grpc.GrpcService;

/** {@code v3electionpb.Election}. Event loop. */
@GrpcService
public final class ElectionGrpcService extends ElectionGrpc.ElectionImplBase {
    private final Calls calls;
    private final ElectionService elections;

    ElectionGrpcService(Calls calls, Tenant tenant) {
        this.calls = calls;
        elections = tenant.elections();
    }

    @Override
    public void campaign(CampaignRequest request, StreamObserver<CampaignResponse> observer) {
        calls.waiting(request, observer, elections::campaign);
    }

    @Override
    public void proclaim(ProclaimRequest request, StreamObserver<ProclaimResponse> observer) {
        calls.unary(request, observer, TextErrors.of(elections::proclaim));
    }

    @Override
    public void leader(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        calls.unary(request, observer, TextErrors.of(elections::leader));
    }

    @Override
    public void observe(LeaderRequest request, StreamObserver<LeaderResponse> observer) {
        ObserveCall.start(
                calls.client(),
                elections,
                request,
                (ServerCallStreamObserver<LeaderResponse>) observer);
    }

    @Override
    public void resign(ResignRequest request, StreamObserver<ResignResponse> observer) {
        calls.unary(request, observer, TextErrors.of(elections::resign));
    }
}
