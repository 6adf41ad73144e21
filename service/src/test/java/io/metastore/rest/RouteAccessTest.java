package io.metastore.rest;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.http.HttpFixture;
import io.metastore.node.Tenant;
import io.metastore.node.access.Caller;
import io.metastore.rest.reference.RootDocument;
import io.metastore.rest.routing.RestHandler;
import io.metastore.rest.routing.Route;
import io.metastore.rest.routing.RouteTable;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

final class RouteAccessTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    private static RestRoutes ofTenant;

    @BeforeAll
    static void addTenant() {
        var request = AddTenantRequest.newBuilder().setName("acme").setOvercommit(true);
        request.getSettingsBuilder().setOpen(true).getHostsBuilder().addValues("acme.example");
        RestFixture.tenants(REST.node())
                .add(request.build(), Caller.ofMember(Runnable::run))
                .toCompletableFuture()
                .join();
        Tenant acme =
                REST.node().tenants().all().stream()
                        .filter(tenant -> tenant.name().equals("acme"))
                        .findFirst()
                        .orElseThrow();
        ofTenant = REST.ofDefault().ofTenant(acme, acme.callers(), false);
    }

    @Test
    void a_new_route_is_closed_to_tenants_until_it_has_a_row() throws Exception {
        var table =
                new RouteTable(
                        List.of("/api/v1"),
                        List.of(
                                Route.get("/api/v1/users", RootDocument::get),
                                Route.put("/api/v1/users", RootDocument::get),
                                Route.get("/api/v1/new", RootDocument::get)));

        assertRefused(send(ofTenant.handler(table), "GET", "/api/v1/new"));
        assertRefused(send(ofTenant.handler(table), "PUT", "/api/v1/users"));
        assertThat(send(ofTenant.handler(table), "GET", "/api/v1/users").statusCode())
                .isEqualTo(200);
        assertThat(send(REST.ofDefault().handler(table), "GET", "/api/v1/new").statusCode())
                .isEqualTo(200);
    }

    @Test
    void a_tenant_cannot_remove_a_member_by_the_route_that_also_deletes_keys() throws Exception {
        assertRefused(send(ofTenant.paths(), "DELETE", "/store/m1?kind=node"));
    }

    @Test
    void each_route_has_a_row_and_each_row_a_route() {
        assertThat(routes().map(RouteAccess::name))
                .containsExactlyInAnyOrderElementsOf(RouteAccess.listed());
    }

    @Test
    void exactly_the_routes_about_the_cluster_are_closed_to_tenants() {
        String ofCluster =
                "POST (/store)?/\\{key}|\\w+ /api/v1/(members|tenants|settings|leader|defragmentation|recent/(events|figures)).*";

        assertThat(routes())
                .allSatisfy(
                        route ->
                                assertThat(RouteAccess.audience(route).isOfTenant(false))
                                        .isNotEqualTo(RouteAccess.name(route).matches(ofCluster)));
    }

    private static Stream<Route> routes() {
        return Stream.concat(
                REST.routes().stream(), REST.ofDefault().rootTable().routes().stream());
    }

    private static void assertRefused(HttpResponse<String> response) {
        assertThat(response.statusCode()).isEqualTo(403);
        assertThat(response.body()).contains("only the administrator of the cluster");
    }

    private static HttpResponse<String> send(RestHandler handler, String method, String path)
            throws Exception {
        try (var http = new HttpFixture(router -> router.route().handler(handler))) {
            return http.send(http.request(path).method(method, BodyPublishers.noBody()).build());
        }
    }
}
