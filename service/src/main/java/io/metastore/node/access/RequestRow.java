package io.metastore.node.access;

import static io.metastore.node.access.RequestKind.LOCAL_READ;
import static io.metastore.node.access.RequestKind.READ;
import static io.metastore.node.access.RequestKind.REPAIR;
import static io.metastore.node.access.RequestKind.STATUS;
import static io.metastore.node.access.RequestKind.WRITE;
import static io.metastore.node.access.RequestRow.AtStandby.ALWAYS;
import static io.metastore.node.access.RequestRow.AtStandby.BY_KIND;
import static io.metastore.node.access.RequestRow.Audience.ADMINISTRATOR;
import static io.metastore.node.access.RequestRow.Audience.ANYBODY;
import static io.metastore.node.access.RequestRow.Audience.CLUSTER;
import static io.metastore.node.access.RequestRow.Audience.SIGN_IN;
import static io.metastore.node.access.RequestRow.Audience.TENANT;
import static io.metastore.node.access.RequestRow.Call.BRIEF;
import static io.metastore.node.access.RequestRow.Call.ENDLESS;
import static io.metastore.node.access.RequestRow.Call.FOLLOWS;
import static io.metastore.node.access.RequestRow.Call.TURNS;

import com.google.protobuf.Empty;
import com.google.protobuf.Message;
import io.metastore.api.admin.AddIndexRequest;
import io.metastore.api.admin.BackupReport;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.ClusterFactsRequest;
import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.HistoryRequest;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.RemoveIndexRequest;
import io.metastore.api.admin.RevisionAtRequest;
import io.metastore.api.admin.RevisionTimesRequest;
import io.metastore.api.admin.SearchRequest;
import io.metastore.api.admin.SpaceRequest;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.UpgradeStatusRequest;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AuthDisableRequest;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleDeleteRequest;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthRoleRevokePermissionRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserChangePasswordRequest;
import io.metastore.api.etcdserverpb.AuthUserDeleteRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.AuthUserRevokeRoleRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.DowngradeRequest;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashRequest;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseTimeToLiveRequest;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.healthpb.HealthCheckRequest;
import io.metastore.api.raftkv.DeleteRequest;
import io.metastore.api.raftkv.GetClusterStatusRequest;
import io.metastore.api.raftkv.GetNodeInfoRequest;
import io.metastore.api.raftkv.GetRequest;
import io.metastore.api.raftkv.ScanRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.BeginTenantRestoreRequest;
import io.metastore.api.tenant.FinishTenantRestoreRequest;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.api.v3electionpb.CampaignRequest;
import io.metastore.api.v3electionpb.LeaderRequest;
import io.metastore.api.v3electionpb.ProclaimRequest;
import io.metastore.api.v3electionpb.ResignRequest;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.api.v3lockpb.UnlockRequest;
import java.util.HashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The table that says how a member treats each request. A request without a row is served nowhere.
 * The routes of REST refer to these rows too.
 *
 * <p>The columns are the class of the message, {@link RequestKind}, {@link Audience}, {@link
 * AtStandby}, {@link Charge} and {@link Call}.
 */
public enum RequestRow {
    /** A list or a search that has no message of its own. */
    LISTING(Empty.class, READ, TENANT, BY_KIND, Charge.READ, BRIEF),

    // Keys. Serializable ranges and txns that only read have a lesser kind than their rows.
    RANGE(RangeRequest.class, READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    PUT(PutRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, TURNS),
    DELETE_RANGE(DeleteRangeRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, TURNS),
    TXN(TxnRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, TURNS),
    COMPACTION(CompactionRequest.class, WRITE, TENANT, BY_KIND, Charge.COMPACTION, BRIEF),
    WATCH(WatchRequest.class, READ, TENANT, BY_KIND, Charge.READ, ENDLESS),
    WATCH_CREATE(WatchCreateRequest.class, READ, TENANT, BY_KIND, Charge.READ, ENDLESS),

    // Leases, locks and elections.
    LEASE_GRANT(LeaseGrantRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, TURNS),
    LEASE_REVOKE(LeaseRevokeRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    LEASE_KEEP_ALIVE(LeaseKeepAliveRequest.class, READ, TENANT, BY_KIND, Charge.KEEPALIVE, ENDLESS),
    LEASE_TIME_TO_LIVE(LeaseTimeToLiveRequest.class, READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    LEASE_LEASES(LeaseLeasesRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    LOCK(LockRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, ENDLESS),
    UNLOCK(UnlockRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    CAMPAIGN(CampaignRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, ENDLESS),
    PROCLAIM(ProclaimRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    LEADER(LeaderRequest.class, READ, TENANT, BY_KIND, Charge.READ, FOLLOWS),
    RESIGN(ResignRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),

    // The service RaftKV.
    RAFT_KV_GET(GetRequest.class, READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    RAFT_KV_PUT(
            io.metastore.api.raftkv.PutRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, TURNS),
    RAFT_KV_DELETE(DeleteRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, TURNS),
    RAFT_KV_SCAN(ScanRequest.class, READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    RAFT_KV_CLUSTER_STATUS(
            GetClusterStatusRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    RAFT_KV_NODE_INFO(GetNodeInfoRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),

    // Users and roles.
    AUTHENTICATE(AuthenticateRequest.class, STATUS, SIGN_IN, ALWAYS, Charge.NONE, BRIEF),
    AUTH_ENABLE(AuthEnableRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    AUTH_DISABLE(AuthDisableRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    AUTH_STATUS(AuthStatusRequest.class, REPAIR, TENANT, ALWAYS, Charge.READ, BRIEF),
    USER_ADD(AuthUserAddRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    USER_GET(AuthUserGetRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    USER_LIST(AuthUserListRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    USER_DELETE(AuthUserDeleteRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    USER_CHANGE_PASSWORD(
            AuthUserChangePasswordRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    USER_GRANT_ROLE(AuthUserGrantRoleRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    USER_REVOKE_ROLE(AuthUserRevokeRoleRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    ROLE_ADD(AuthRoleAddRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    ROLE_GET(AuthRoleGetRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    ROLE_LIST(AuthRoleListRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    ROLE_DELETE(AuthRoleDeleteRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    ROLE_GRANT_PERMISSION(
            AuthRoleGrantPermissionRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    ROLE_REVOKE_PERMISSION(
            AuthRoleRevokePermissionRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),

    // Maintenance of a tenant.
    MEMBER_STATUS(StatusRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    ALARM(AlarmRequest.class, REPAIR, TENANT, ALWAYS, Charge.WRITE, BRIEF),
    DEFRAGMENT(DefragmentRequest.class, REPAIR, TENANT, ALWAYS, Charge.READ, BRIEF),
    HASH(HashRequest.class, REPAIR, TENANT, ALWAYS, Charge.WHOLE, BRIEF),
    HASH_KV(HashKVRequest.class, REPAIR, TENANT, ALWAYS, Charge.WHOLE, BRIEF),
    SNAPSHOT(SnapshotRequest.class, LOCAL_READ, TENANT, BY_KIND, Charge.WHOLE, BRIEF),
    MEMBER_LIST(MemberListRequest.class, REPAIR, TENANT, ALWAYS, Charge.READ, TURNS),

    // MetaStore's own requests within a tenant.
    VERSION(VersionRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    FACTS(ClusterFactsRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    SEARCH(SearchRequest.class, READ, TENANT, BY_KIND, Charge.READ, TURNS),
    ADD_INDEX(AddIndexRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    LIST_INDEXES(ListIndexesRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    REMOVE_INDEX(RemoveIndexRequest.class, WRITE, TENANT, BY_KIND, Charge.WRITE, BRIEF),
    TOP(TopRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    SPACE(SpaceRequest.class, LOCAL_READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    REVISION_AT(RevisionAtRequest.class, LOCAL_READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    REVISION_TIMES(RevisionTimesRequest.class, LOCAL_READ, TENANT, BY_KIND, Charge.READ, BRIEF),
    HISTORY(HistoryRequest.class, READ, TENANT, ALWAYS, Charge.READ, BRIEF),
    STANDBY_STATUS(StandbyStatusRequest.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    BACKUP_REPORT(BackupReport.class, STATUS, TENANT, ALWAYS, Charge.READ, BRIEF),
    CHANGE_MODE(ChangeModeRequest.class, WRITE, ADMINISTRATOR, ALWAYS, Charge.NONE, BRIEF),
    IMPORT(ImportRequest.class, WRITE, ADMINISTRATOR, ALWAYS, Charge.IMPORT, BRIEF),

    // The cluster and its members.
    MEMBER_ADD(MemberAddRequest.class, REPAIR, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    MEMBER_REMOVE(MemberRemoveRequest.class, REPAIR, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    MEMBER_UPDATE(MemberUpdateRequest.class, REPAIR, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    MEMBER_PROMOTE(MemberPromoteRequest.class, REPAIR, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    MOVE_LEADER(MoveLeaderRequest.class, REPAIR, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    DOWNGRADE(DowngradeRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    UPGRADE_STATUS(UpgradeStatusRequest.class, STATUS, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    FINISH_UPGRADE(FinishUpgradeRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    RELOAD_SETTINGS(ReloadSettingsRequest.class, STATUS, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    CHECK_OVERRIDES(CheckOverridesRequest.class, STATUS, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    LOG_LEVEL(LogLevelRequest.class, STATUS, CLUSTER, ALWAYS, Charge.NONE, BRIEF),

    // The administration of tenants.
    ADD_TENANT(AddTenantRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    GET_TENANT(GetTenantRequest.class, STATUS, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    LIST_TENANTS(ListTenantsRequest.class, STATUS, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    SET_TENANT(SetTenantRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    REMOVE_TENANT(RemoveTenantRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    BEGIN_TENANT_RESTORE(
            BeginTenantRestoreRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    FINISH_TENANT_RESTORE(
            FinishTenantRestoreRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    PLACE_TENANT(PlaceTenantRequest.class, WRITE, CLUSTER, ALWAYS, Charge.NONE, BRIEF),
    LIST_REPEATABLE_WRITES(
            ListRepeatableWritesRequest.class, READ, CLUSTER, ALWAYS, Charge.NONE, BRIEF),

    // gRPC's standard services.
    HEALTH_CHECK(HealthCheckRequest.class, STATUS, ANYBODY, ALWAYS, Charge.NONE, FOLLOWS),
    /** The node does not know gRPC's classes, so {@code CallRules} names this row's messages. */
    SERVER_REFLECTION(null, STATUS, ANYBODY, ALWAYS, Charge.NONE, ENDLESS);

    /** Who may send it. */
    public enum Audience {
        /** It knows no data, so all tenants share the service. */
        ANYBODY,
        /** The clients of a tenant, and the administrator there. */
        TENANT,
        /** The clients of a tenant. The administrator signs in at "default". */
        SIGN_IN,
        /** The administrator, in any tenant. */
        ADMINISTRATOR,
        /** Only the clients of "default". */
        CLUSTER;

        /**
         * Whether a tenant besides "default" serves it, to its own clients or to the administrator
         * who has entered it.
         */
        public boolean isOfTenant(boolean entered) {
            return this == TENANT || this == (entered ? ADMINISTRATOR : SIGN_IN);
        }
    }

    /** Whether a standby serves it. */
    public enum AtStandby {
        /** Whatever its kind, because it needs no keys. */
        ALWAYS,
        /** Only if {@link StandbyRules} allow its kind. */
        BY_KIND
    }

    /** The rate of its tenant that it counts for. */
    public enum Charge {
        READ,
        WRITE,
        KEEPALIVE,
        /** It reads all data. */
        WHOLE,
        COMPACTION,
        IMPORT,
        /** Strangers can send it, or it is not for tenants. */
        NONE
    }

    /** How its call goes. */
    public enum Call {
        /** It ends by itself. */
        BRIEF,
        /** The same, but its origin counts: clients take turns, or the response depends on it. */
        TURNS,
        /** It may last for ever. */
        ENDLESS,
        /** It lasts for ever if its responses are a stream. */
        FOLLOWS
    }

    private static final Map<Class<?>, RequestRow> BY_MESSAGE = byMessage();

    private final @Nullable Class<? extends Message> message;
    private final RequestKind kind;
    private final Audience audience;
    private final AtStandby atStandby;
    private final Charge charge;
    private final Call call;

    RequestRow(
            @Nullable Class<? extends Message> message,
            RequestKind kind,
            Audience audience,
            AtStandby atStandby,
            Charge charge,
            Call call) {
        this.message = message;
        this.kind = kind;
        this.audience = audience;
        this.atStandby = atStandby;
        this.charge = charge;
        this.call = call;
    }

    private static Map<Class<?>, RequestRow> byMessage() {
        Map<Class<?>, RequestRow> rows = new HashMap<>();
        for (RequestRow row : values()) {
            if (row.message != null && rows.put(row.message, row) != null) {
                throw new IllegalStateException("two rows for " + row.message.getName());
            }
        }
        return Map.copyOf(rows);
    }

    public static RequestRow of(Message request) {
        RequestRow row = BY_MESSAGE.get(request.getClass());
        if (row == null) {
            throw new IllegalStateException(
                    "the table of requests has no row for " + request.getClass().getName());
        }
        return row;
    }

    public RequestKind kind() {
        return kind;
    }

    public Audience audience() {
        return audience;
    }

    public AtStandby atStandby() {
        return atStandby;
    }

    public Charge charge() {
        return charge;
    }

    public Call call() {
        return call;
    }

    /** Whether a tenant besides "default" has it, for its own clients or for the administrator. */
    public boolean isOfTenant(boolean entered) {
        return audience.isOfTenant(entered);
    }
}
