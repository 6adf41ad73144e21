package io.metastore.operator.member;

import com.google.protobuf.ByteString;
import io.grpc.MethodDescriptor;
import io.grpc.Status;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.api.tenant.TenantsGrpc;
import java.util.Optional;

/** Opens a new connection for each call. Blocks. Any thread. */
public final class GrpcTenantCalls implements TenantCalls {
    /** Longer than a member waits for the others, or makes a tenant wait for its rate. */
    private static final long CALL_MILLIS_MAX = 5_000;

    @Override
    public Optional<TenantInfo> get(MemberAddress address, String name) {
        var request = GetTenantRequest.newBuilder().setName(name).build();
        try {
            return Optional.of(
                    call(address, TenantsGrpc.getGetTenantMethod(), request).getTenant());
        } catch (MemberCallException e) {
            if (e.status().getCode() == Status.Code.NOT_FOUND) {
                return Optional.empty();
            }
            throw e;
        }
    }

    @Override
    public ListTenantsResponse list(MemberAddress address) {
        var request = ListTenantsRequest.newBuilder().setBrief(true).build();
        return call(address, TenantsGrpc.getListTenantsMethod(), request);
    }

    @Override
    public TenantInfo add(MemberAddress address, AddTenantRequest request) {
        return call(address, TenantsGrpc.getAddTenantMethod(), request).getTenant();
    }

    @Override
    public TenantInfo set(
            MemberAddress address, String name, TenantSettings settings, boolean overcommit) {
        var request = SetTenantRequest.newBuilder().setName(name).setSettings(settings);
        request.setOvercommit(overcommit);
        return call(address, TenantsGrpc.getSetTenantMethod(), request.build()).getTenant();
    }

    @Override
    public void remove(MemberAddress address, TenantInfo tenant) {
        var request = RemoveTenantRequest.newBuilder().setName(tenant.getName());
        request.setClusterId(tenant.getClusterId());
        var _ = call(address, TenantsGrpc.getRemoveTenantMethod(), request.build());
    }

    @Override
    public long read(MemberAddress address) {
        ByteString key = ByteString.copyFromUtf8("health");
        var request = RangeRequest.newBuilder().setKey(key).setCountOnly(true);
        return call(address, KVGrpc.getRangeMethod(), request.build()).getHeader().getClusterId();
    }

    private static <Q, A> A call(MemberAddress address, MethodDescriptor<Q, A> method, Q request) {
        return GrpcMemberCalls.require(address, method, request, CALL_MILLIS_MAX);
    }
}
