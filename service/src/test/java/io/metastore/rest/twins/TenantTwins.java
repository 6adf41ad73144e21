package io.metastore.rest.twins;

import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.tenant.TenantResponse;
import io.metastore.node.tenancy.TenantService;
import io.metastore.rest.RestFixture;
import java.util.concurrent.CompletionStage;

/** Calls of the administrator for tenants. */
final class TenantTwins {
    private static final String ALL = "/api/v1/tenants";
    private static final String WATCHERS = "/data/tenant/limits/watchers";

    private final Twins twins;
    private final TenantService grpc;

    TenantTwins(Twins twins) {
        this.twins = twins;
        this.grpc = RestFixture.tenants(twins.grpc());
    }

    private static String watchers(CompletionStage<TenantResponse> response) {
        return Long.toString(
                Twins.join(response).getTenant().getSettings().getLimits().getWatchers());
    }

    void compare() throws Exception {
        var add = AddTenantRequest.newBuilder().setName("app").setOvercommit(true);
        twins.same(
                "POST",
                ALL,
                "{'name':'app','overcommit':true}",
                WATCHERS,
                () -> watchers(grpc.add(add.build(), Twins.CALLER)));
        var set = SetTenantRequest.newBuilder().setName("app");
        set.getSettingsBuilder().getLimitsBuilder().setWatchers(7);
        twins.same(
                "PUT",
                ALL + "/app",
                "{'limits':{'watchers':7}}",
                WATCHERS,
                () -> watchers(grpc.set(set.build(), Twins.CALLER)));
        var get = GetTenantRequest.newBuilder().setName("app").build();
        twins.same("GET", ALL + "/app", "", WATCHERS, () -> watchers(grpc.get(get, Twins.CALLER)));
        twins.same(
                "GET",
                ALL,
                "",
                "/data/items/0/name",
                () ->
                        Twins.join(grpc.list(ListTenantsRequest.getDefaultInstance(), Twins.CALLER))
                                .getTenants(0)
                                .getName());
        var remove = RemoveTenantRequest.newBuilder().setName("app").build();
        twins.same(
                "DELETE",
                ALL + "/app?confirm=app",
                "",
                WATCHERS,
                () -> watchers(grpc.remove(remove, Twins.CALLER)));
    }
}
