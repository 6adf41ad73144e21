package io.metastore.tests.client;

import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantInfo;
import io.metastore.api.tenant.TenantLimits;
import io.metastore.api.tenant.TenantSettings;
import java.util.List;

/** Adds, changes and removes tenants, as the administrator of a cluster. */
public final class Tenants {
    /** The host names of all tenants end with this. No name server knows them. */
    public static final String DOMAIN = ".tenants.test";

    private final Client administrator;

    public Tenants(Client administrator) {
        this.administrator = administrator;
    }

    public static String host(String tenant) {
        return tenant + DOMAIN;
    }

    /** A request for a tenant at its {@link #host}. It still lacks a way to admit clients. */
    public static AddTenantRequest.Builder request(String name) {
        var request = AddTenantRequest.newBuilder().setName(name);
        request.getSettingsBuilder().getHostsBuilder().addValues(host(name));
        return request;
    }

    /** Adds a tenant that serves everybody who knows its {@link #host}. */
    @CanIgnoreReturnValue
    public TenantInfo addOpen(String name, TenantLimits.Builder limits) {
        var request = request(name);
        request.getSettingsBuilder().setOpen(true).setLimits(limits);
        return add(request);
    }

    /** The same with the default limits. */
    @CanIgnoreReturnValue
    public TenantInfo addOpen(String name) {
        return addOpen(name, TenantLimits.newBuilder());
    }

    /** A member that is slow to apply the change may not know the tenant yet; see {@link #list}. */
    @CanIgnoreReturnValue
    public TenantInfo add(AddTenantRequest.Builder request) {
        return administrator.tenants().addTenant(request.setOvercommit(true).build()).getTenant();
    }

    public void set(String name, TenantSettings.Builder settings) {
        var request = SetTenantRequest.newBuilder().setName(name).setSettings(settings);
        administrator.tenants().setTenant(request.setOvercommit(true).build());
    }

    public void remove(String name) {
        administrator
                .tenants()
                .removeTenant(RemoveTenantRequest.newBuilder().setName(name).build());
    }

    /** All tenants, without their load. The member has then applied all earlier changes. */
    public List<TenantInfo> list() {
        var request = ListTenantsRequest.newBuilder().setBrief(true).build();
        return Await.answer(() -> administrator.tenants().listTenants(request)).getTenantsList();
    }
}
