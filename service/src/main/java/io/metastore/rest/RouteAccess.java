package io.metastore.rest;

import io.metastore.node.access.RequestRow;
import io.metastore.node.access.RequestRow.Audience;
import io.metastore.rest.routing.Route;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import java.util.stream.Collectors;
import java.util.stream.Stream;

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
    private static final String REQUESTS =
            """
            GET     /kv                               RangeRequest
            PUT     /kv                               PutRequest
            DELETE  /kv                               DeleteRangeRequest
            GET     /kv/{key}                         RangeRequest
            PUT     /kv/{key}                         PutRequest
            DELETE  /kv/{key}                         DeleteRangeRequest
            GET     /api/v1/keys                      RangeRequest
            PUT     /api/v1/keys                      PutRequest
            DELETE  /api/v1/keys                      DeleteRangeRequest
            GET     /api/v1/keys/{key}                RangeRequest
            PUT     /api/v1/keys/{key}                PutRequest
            DELETE  /api/v1/keys/{key}                DeleteRangeRequest
            GET     /store/{key}                      RangeRequest
            PUT     /store/{key}                      PutRequest
            DELETE  /store/{key}                      DeleteRangeRequest
            GET     /{key}                            RangeRequest
            PUT     /{key}                            PutRequest
            DELETE  /{key}                            DeleteRangeRequest
            POST    /api/v1/batch                     TxnRequest
            POST    /api/v1/txn                       TxnRequest
            GET     /api/v1/watch                     WatchRequest
            POST    /api/v1/watch                     WatchRequest
            GET     /api/v1/history/{key}             RangeRequest
            GET     /api/v1/changes                   WatchRequest
            GET     /api/v1/restore                   RangeRequest
            POST    /api/v1/restore                   TxnRequest
            GET     /api/v1/find                      SearchRequest
            GET     /api/v1/time                      RevisionAtRequest
            GET     /api/v1/indexes                   ListIndexesRequest
            POST    /api/v1/indexes                   AddIndexRequest
            DELETE  /api/v1/indexes/{name}            RemoveIndexRequest
            GET     /api/v1/leases                    LeaseLeasesRequest
            POST    /api/v1/leases                    LeaseGrantRequest
            GET     /api/v1/leases/{id}               LeaseTimeToLiveRequest
            DELETE  /api/v1/leases/{id}               LeaseRevokeRequest
            POST    /api/v1/leases/{id}/keepalive     LeaseKeepAliveRequest
            GET     /api/v1/locks                     RangeRequest
            POST    /api/v1/locks                     LockRequest
            DELETE  /api/v1/locks/{key}               UnlockRequest
            GET     /api/v1/authentication            AuthStatusRequest
            PUT     /api/v1/authentication            AuthEnableRequest
            GET     /api/v1/users                     AuthUserListRequest
            POST    /api/v1/users                     AuthUserAddRequest
            GET     /api/v1/users/{name}              AuthUserGetRequest
            DELETE  /api/v1/users/{name}              AuthUserDeleteRequest
            PUT     /api/v1/users/{name}/password     AuthUserChangePasswordRequest
            POST    /api/v1/users/{name}/roles        AuthUserGrantRoleRequest
            DELETE  /api/v1/users/{name}/roles        AuthUserRevokeRoleRequest
            GET     /api/v1/roles                     AuthRoleListRequest
            POST    /api/v1/roles                     AuthRoleAddRequest
            GET     /api/v1/roles/{name}              AuthRoleGetRequest
            DELETE  /api/v1/roles/{name}              AuthRoleDeleteRequest
            POST    /api/v1/roles/{name}/permissions  AuthRoleGrantPermissionRequest
            DELETE  /api/v1/roles/{name}/permissions  AuthRoleRevokePermissionRequest
            GET     /status                           StatusRequest
            GET     /api/v1/status                    StatusRequest
            GET     /api/v1/revision                  StatusRequest
            GET     /api/v1/alarms                    AlarmRequest
            DELETE  /api/v1/alarms                    AlarmRequest
            POST    /api/v1/compaction                CompactionRequest
            GET     /api/v1/backup                    SnapshotRequest
            GET     /api/v1/top                       TopRequest
            GET     /api/v1/top/space                 SpaceRequest
            POST    /store/{key}                      MemberAddRequest
            POST    /{key}                            MemberAddRequest
            POST    /api/v1/members                   MemberAddRequest
            PUT     /api/v1/members/{id}              MemberUpdateRequest
            DELETE  /api/v1/members/{id}              MemberRemoveRequest
            POST    /api/v1/members/{id}/promote      MemberPromoteRequest
            POST    /api/v1/leader                    MoveLeaderRequest
            POST    /api/v1/settings/reload           ReloadSettingsRequest
            GET     /api/v1/tenants                   ListTenantsRequest
            POST    /api/v1/tenants                   AddTenantRequest
            GET     /api/v1/tenants/{name}            GetTenantRequest
            PUT     /api/v1/tenants/{name}            SetTenantRequest
            DELETE  /api/v1/tenants/{name}            RemoveTenantRequest
            """;

    /**
     * Routes that gRPC has no counterpart of. Unlike their namesakes there, the list of members and
     * the defragmentation here are those of the whole cluster.
     */
    private static final String WITHOUT_REQUEST =
            """
            GET     /                                 TENANT
            GET     /problems                         TENANT
            GET     /problems/{code}                  TENANT
            GET     /q/openapi                        TENANT
            GET     /api/v1/session                   TENANT
            POST    /api/v1/session                   TENANT
            DELETE  /api/v1/session                   TENANT
            GET     /api/v1/recent/backups            TENANT
            GET     /api/v1/recent/events             CLUSTER
            GET     /api/v1/recent/figures            CLUSTER
            GET     /api/v1/settings                  CLUSTER
            GET     /api/v1/members                   CLUSTER
            POST    /api/v1/defragmentation           CLUSTER
            """;

    private static final Map<String, Audience> AUDIENCES = parse();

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
        return route.method().name() + " " + route.template();
    }

    private static Map<String, Audience> parse() {
        return Stream.concat(
                        rows(REQUESTS, request -> RequestRow.named(request).audience()),
                        rows(WITHOUT_REQUEST, Audience::valueOf))
                .collect(Collectors.toUnmodifiableMap(Map.Entry::getKey, Map.Entry::getValue));
    }

    private static Stream<Map.Entry<String, Audience>> rows(
            String table, Function<String, Audience> audience) {
        return table.lines()
                .map(row -> row.split(" +", -1))
                .map(cells -> Map.entry(cells[0] + " " + cells[1], audience.apply(cells[2])));
    }
}
