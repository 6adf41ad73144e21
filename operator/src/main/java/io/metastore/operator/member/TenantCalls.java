package io.metastore.operator.member;

import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.ListTenantsResponse;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantSettings;
import java.util.Optional;

/**
 * The calls about tenants. Each throws {@link MemberCallException} if it is rejected or not
 * answered.
 */
public interface TenantCalls {
    /** Empty if the cluster has no such tenant. */
    Optional<TenantInfo> get(MemberAddress address, String name);

    /** All tenants, without their loads and certificates. */
    ListTenantsResponse list(MemberAddress address);

    TenantInfo add(MemberAddress address, AddTenantRequest request);

    /** Changes the settings that are given. */
    TenantInfo set(MemberAddress address, String name, TenantSettings settings, boolean overcommit);

    /** Deletes the tenant with its data. */
    void remove(MemberAddress address, TenantInfo tenant);

    /** Reads as a client does, and returns the cluster ID of the tenant that has responded. */
    long read(MemberAddress address);
}
