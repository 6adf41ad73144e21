package io.metastore.operator.reconcile.tenant;

import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.Status;
import io.metastore.api.ErrorReasons;
import io.metastore.api.admin.ErrorReason;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantSettings;
import io.metastore.operator.member.MemberAddress;
import io.metastore.operator.member.MemberCallException;
import io.metastore.operator.member.TenantCalls;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;

/** The register of one cluster. */
public final class FakeTenants implements TenantCalls {
    private static final long ID = 7;

    public final Map<String, TenantInfo> register = new HashMap<>();
    int changes;

    /** The response to changes. */
    Status refusal = Status.OK;

    ErrorReason reason = ErrorReason.REASON_UNSPECIFIED;

    /** The response to clients. */
    Status reads = Status.OK;

    @Override
    public Optional<TenantInfo> get(MemberAddress address, String name) {
        return Optional.ofNullable(register.get(name));
    }

    @Override
    public ListTenantsResponse list(MemberAddress address) {
        return ListTenantsResponse.newBuilder()
                .addAllTenants(register.values())
                .setQuotaBytes(1L << 30)
                .build();
    }

    @Override
    public TenantInfo add(MemberAddress address, AddTenantRequest request) {
        assertThat(register).doesNotContainKey(request.getName());
        return change(
                TenantInfo.newBuilder()
                        .setName(request.getName())
                        .setClusterId(ID)
                        .setAwaitsData(request.getAwaitsData())
                        .setMode(request.getAwaitsData() ? "loading" : "primary"),
                request.getSettings());
    }

    @Override
    public TenantInfo set(
            MemberAddress address, String name, TenantSettings settings, boolean overcommit) {
        return change(get(address, name).orElseThrow().toBuilder(), settings);
    }

    private TenantInfo change(TenantInfo.Builder tenant, TenantSettings settings) {
        require(refusal);
        changes++;
        settings.getAllFields().forEach(tenant.getSettingsBuilder()::setField);
        register.put(tenant.getName(), tenant.build());
        return tenant.build();
    }

    @Override
    public void remove(MemberAddress address, TenantInfo tenant) {
        register.remove(tenant.getName());
    }

    @Override
    public long read(MemberAddress address) {
        require(reads);
        return ID;
    }

    private void require(Status response) {
        if (!response.isOk()) {
            throw new MemberCallException("call", "member", ErrorReasons.failure(response, reason));
        }
    }
}
