package io.metastore.rest.access;

import io.metastore.input.Range;
import io.metastore.node.auth.AuthService;
import io.metastore.rest.routing.Route;
import java.util.List;

/** The paths for users and roles. */
public final class AccessRoutes {
    private AccessRoutes() {}

    public static List<Route> of(AuthService service) {
        var authentication = new AuthenticationEndpoint(service);
        var users = new UserEndpoints(service);
        var roles = new RoleEndpoints(service);
        return List.of(
                Route.get("/api/v1/authentication", authentication::get),
                Route.put("/api/v1/authentication", authentication::put),
                Route.get("/api/v1/users", users::list, "role", "contains", "limit", "continue"),
                Route.post("/api/v1/users", users::add),
                Route.get("/api/v1/users/{name}", users::get, NamedJson.NAME),
                Route.delete("/api/v1/users/{name}", users::delete, NamedJson.NAME),
                Route.put("/api/v1/users/{name}/password", users::changePassword, NamedJson.NAME),
                Route.post("/api/v1/users/{name}/roles", users::grantRole, NamedJson.NAME),
                Route.delete(
                        "/api/v1/users/{name}/roles", users::revokeRole, NamedJson.NAME, "role"),
                Route.get("/api/v1/roles", roles::list, "contains", "limit", "continue"),
                Route.post("/api/v1/roles", roles::add),
                Route.get("/api/v1/roles/{name}", roles::get, NamedJson.NAME),
                Route.delete("/api/v1/roles/{name}", roles::delete, NamedJson.NAME),
                Route.post("/api/v1/roles/{name}/permissions", roles::grant, NamedJson.NAME),
                Route.delete("/api/v1/roles/{name}/permissions", roles::revoke, NamedJson.NAME)
                        .taking(Range.PARAMETERS));
    }
}
