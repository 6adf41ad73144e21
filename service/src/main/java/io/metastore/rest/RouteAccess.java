package io.metastore.rest;

import static io.vertx.core.http.HttpMethod.DELETE;
import static io.vertx.core.http.HttpMethod.GET;
import static io.vertx.core.http.HttpMethod.POST;
import static io.vertx.core.http.HttpMethod.PUT;

import io.metastore.node.access.RequestRow;
import io.metastore.node.access.RequestRow.Audience;
import io.metastore.rest.routing.Route;
import io.vertx.core.http.HttpMethod;
import java.util.Map;
import java.util.Set;

/**
 * Says who may call a route. Each route names the gRPC request that does the same work, and has the
 * audience of that {@link RequestRow}, so one change there opens or closes both interfaces. A route
 * that is not listed here is closed to tenants.
 */
final class RouteAccess {
    /**
     * A route that sends several kinds of requests names its main one. Each is checked again when
     * it runs.
     */
    private static final Map<String, Audience> AUDIENCES =
            Map.ofEntries(
                    row(GET, "/kv", RequestRow.RANGE),
                    row(PUT, "/kv", RequestRow.PUT),
                    row(DELETE, "/kv", RequestRow.DELETE_RANGE),
                    row(GET, "/kv/{key}", RequestRow.RANGE),
                    row(PUT, "/kv/{key}", RequestRow.PUT),
                    row(DELETE, "/kv/{key}", RequestRow.DELETE_RANGE),
                    row(GET, "/api/v1/keys", RequestRow.RANGE),
                    row(PUT, "/api/v1/keys", RequestRow.PUT),
                    row(DELETE, "/api/v1/keys", RequestRow.DELETE_RANGE),
                    row(GET, "/api/v1/keys/{key}", RequestRow.RANGE),
                    row(PUT, "/api/v1/keys/{key}", RequestRow.PUT),
                    row(DELETE, "/api/v1/keys/{key}", RequestRow.DELETE_RANGE),
                    row(GET, "/store/{key}", RequestRow.RANGE),
                    row(PUT, "/store/{key}", RequestRow.PUT),
                    row(DELETE, "/store/{key}", RequestRow.DELETE_RANGE),
                    row(GET, "/{key}", RequestRow.RANGE),
                    row(PUT, "/{key}", RequestRow.PUT),
                    row(DELETE, "/{key}", RequestRow.DELETE_RANGE),
                    row(POST, "/api/v1/batch", RequestRow.TXN),
                    row(POST, "/api/v1/txn", RequestRow.TXN),
                    row(GET, "/api/v1/watch", RequestRow.WATCH),
                    row(POST, "/api/v1/watch", RequestRow.WATCH),
                    row(GET, "/api/v1/history/{key}", RequestRow.RANGE),
                    row(GET, "/api/v1/changes", RequestRow.WATCH),
                    row(GET, "/api/v1/restore", RequestRow.RANGE),
                    row(POST, "/api/v1/restore", RequestRow.TXN),
                    row(GET, "/api/v1/actions", RequestRow.WATCH),
                    row(POST, "/api/v1/undo", RequestRow.TXN),
                    row(GET, "/api/v1/undo/{id}", RequestRow.RANGE),
                    row(DELETE, "/api/v1/undo/{id}", RequestRow.TXN),
                    row(POST, "/api/v1/undo/{id}/run", RequestRow.TXN),
                    row(GET, "/api/v1/undo/{id}/items", RequestRow.RANGE),
                    row(GET, "/api/v1/find", RequestRow.SEARCH),
                    row(GET, "/api/v1/time", RequestRow.REVISION_AT),
                    row(GET, "/api/v1/indexes", RequestRow.LIST_INDEXES),
                    row(POST, "/api/v1/indexes", RequestRow.ADD_INDEX),
                    row(DELETE, "/api/v1/indexes/{name}", RequestRow.REMOVE_INDEX),
                    row(GET, "/api/v1/leases", RequestRow.LEASE_LEASES),
                    row(POST, "/api/v1/leases", RequestRow.LEASE_GRANT),
                    row(GET, "/api/v1/leases/{id}", RequestRow.LEASE_TIME_TO_LIVE),
                    row(DELETE, "/api/v1/leases/{id}", RequestRow.LEASE_REVOKE),
                    row(POST, "/api/v1/leases/{id}/keepalive", RequestRow.LEASE_KEEP_ALIVE),
                    row(GET, "/api/v1/locks", RequestRow.RANGE),
                    row(POST, "/api/v1/locks", RequestRow.LOCK),
                    row(DELETE, "/api/v1/locks/{key}", RequestRow.UNLOCK),
                    row(GET, "/api/v1/authentication", RequestRow.AUTH_STATUS),
                    row(PUT, "/api/v1/authentication", RequestRow.AUTH_ENABLE),
                    row(GET, "/api/v1/users", RequestRow.USER_LIST),
                    row(POST, "/api/v1/users", RequestRow.USER_ADD),
                    row(GET, "/api/v1/users/{name}", RequestRow.USER_GET),
                    row(DELETE, "/api/v1/users/{name}", RequestRow.USER_DELETE),
                    row(PUT, "/api/v1/users/{name}/password", RequestRow.USER_CHANGE_PASSWORD),
                    row(POST, "/api/v1/users/{name}/roles", RequestRow.USER_GRANT_ROLE),
                    row(DELETE, "/api/v1/users/{name}/roles", RequestRow.USER_REVOKE_ROLE),
                    row(GET, "/api/v1/roles", RequestRow.ROLE_LIST),
                    row(POST, "/api/v1/roles", RequestRow.ROLE_ADD),
                    row(GET, "/api/v1/roles/{name}", RequestRow.ROLE_GET),
                    row(DELETE, "/api/v1/roles/{name}", RequestRow.ROLE_DELETE),
                    row(POST, "/api/v1/roles/{name}/permissions", RequestRow.ROLE_GRANT_PERMISSION),
                    row(
                            DELETE,
                            "/api/v1/roles/{name}/permissions",
                            RequestRow.ROLE_REVOKE_PERMISSION),
                    row(GET, "/status", RequestRow.MEMBER_STATUS),
                    row(GET, "/api/v1/status", RequestRow.MEMBER_STATUS),
                    row(GET, "/api/v1/revision", RequestRow.MEMBER_STATUS),
                    row(GET, "/api/v1/alarms", RequestRow.ALARM),
                    row(DELETE, "/api/v1/alarms", RequestRow.ALARM),
                    row(POST, "/api/v1/compaction", RequestRow.COMPACTION),
                    row(GET, "/api/v1/backup", RequestRow.SNAPSHOT),
                    row(GET, "/api/v1/top", RequestRow.TOP),
                    row(GET, "/api/v1/top/space", RequestRow.SPACE),
                    row(POST, "/store/{key}", RequestRow.MEMBER_ADD),
                    row(POST, "/{key}", RequestRow.MEMBER_ADD),
                    row(POST, "/api/v1/members", RequestRow.MEMBER_ADD),
                    row(PUT, "/api/v1/members/{id}", RequestRow.MEMBER_UPDATE),
                    row(DELETE, "/api/v1/members/{id}", RequestRow.MEMBER_REMOVE),
                    row(POST, "/api/v1/members/{id}/promote", RequestRow.MEMBER_PROMOTE),
                    row(POST, "/api/v1/leader", RequestRow.MOVE_LEADER),
                    row(POST, "/api/v1/settings/reload", RequestRow.RELOAD_SETTINGS),
                    row(GET, "/api/v1/tenants", RequestRow.LIST_TENANTS),
                    row(POST, "/api/v1/tenants", RequestRow.ADD_TENANT),
                    row(GET, "/api/v1/tenants/{name}", RequestRow.GET_TENANT),
                    row(PUT, "/api/v1/tenants/{name}", RequestRow.SET_TENANT),
                    row(DELETE, "/api/v1/tenants/{name}", RequestRow.REMOVE_TENANT),
                    // gRPC has no counterpart of the following routes. Unlike their namesakes
                    // there, the list of members and the defragmentation here are those of the
                    // whole cluster.
                    row(GET, "/", Audience.TENANT),
                    row(GET, "/problems", Audience.TENANT),
                    row(GET, "/problems/{code}", Audience.TENANT),
                    row(GET, "/q/openapi", Audience.TENANT),
                    row(GET, "/api/v1/session", Audience.TENANT),
                    row(POST, "/api/v1/session", Audience.TENANT),
                    row(DELETE, "/api/v1/session", Audience.TENANT),
                    row(GET, "/api/v1/recent/backups", Audience.TENANT),
                    row(GET, "/api/v1/recent/events", Audience.CLUSTER),
                    row(GET, "/api/v1/recent/figures", Audience.CLUSTER),
                    row(GET, "/api/v1/settings", Audience.CLUSTER),
                    row(GET, "/api/v1/members", Audience.CLUSTER),
                    row(POST, "/api/v1/defragmentation", Audience.CLUSTER));

    private RouteAccess() {}

    static Audience audience(Route route) {
        return AUDIENCES.getOrDefault(name(route), Audience.CLUSTER);
    }

    /** The names of all routes that have a row. */
    static Set<String> listed() {
        return AUDIENCES.keySet();
    }

    /** For example, {@code GET /kv/{key}}. */
    static String name(Route route) {
        return name(route.method(), route.template());
    }

    private static String name(HttpMethod method, String path) {
        return method.name() + " " + path;
    }

    private static Map.Entry<String, Audience> row(
            HttpMethod method, String path, RequestRow request) {
        return row(method, path, request.audience());
    }

    private static Map.Entry<String, Audience> row(
            HttpMethod method, String path, Audience audience) {
        return Map.entry(name(method, path), audience);
    }
}
