package io.metastore.grpc;

import io.grpc.stub.StreamObserver;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.BeginTenantRestoreRequest;
import io.metastore.api.tenant.FinishTenantRestoreRequest;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.ListRepeatableWritesResponse;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.api.tenant.TenantsGrpc;
import io.metastore.node.tenancy.TenantService;
import io.quarkus.grpc.GrpcService;

/** {@code metastore.v1.Tenants}. Event loop. */
@GrpcService
public final class TenantsGrpcService extends TenantsGrpc.TenantsImplBase {
    private final Calls calls;
    private final TenantService tenants;

    TenantsGrpcService(Calls calls, TenantService tenants) {
        this.calls = calls;
        this.tenants = tenants;
    }

    @Override
    public void addTenant(AddTenantRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::add);
    }

    @Override
    public void getTenant(GetTenantRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::get);
    }

    @Override
    public void listTenants(
            ListTenantsRequest request, StreamObserver<ListTenantsResponse> observer) {
        calls.unary(request, observer, tenants::list);
    }

    @Override
    public void setTenant(SetTenantRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::set);
    }

    @Override
    public void removeTenant(RemoveTenantRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::remove);
    }

    @Override
    public void beginTenantRestore(
            BeginTenantRestoreRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::beginRestore);
    }

    @Override
    public void finishTenantRestore(
            FinishTenantRestoreRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::finishRestore);
    }

    @Override
    public void placeTenant(PlaceTenantRequest request, StreamObserver<TenantResponse> observer) {
        calls.unary(request, observer, tenants::place);
    }

    @Override
    public void listRepeatableWrites(
            ListRepeatableWritesRequest request,
            StreamObserver<ListRepeatableWritesResponse> observer) {
        calls.unary(request, observer, tenants::repeatableWrites);
    }
}
