package io.metastore.node.access;

import com.google.protobuf.Message;
import java.util.Collection;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * One row of the table that says how a member treats each request. A request without a row is
 * served nowhere. The routes of REST refer to these rows too.
 *
 * @param name that of its message
 * @param atStandby whether a standby serves it whatever its kind, because it needs no keys
 */
public record RequestRow(
        String name,
        RequestKind kind,
        Audience audience,
        boolean atStandby,
        Charge charge,
        Call call) {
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

    // The table for "default" and the tenants. Serializable ranges and txns that only read have a
    // lesser kind than their rows.
    // Empty stands for a list or a search that is no message.
    private static final String TABLE =
            """
    Empty                            READ        TENANT         no   READ        BRIEF
    RangeRequest                     READ        TENANT         no   READ        BRIEF
    PutRequest                       WRITE       TENANT         no   WRITE       TURNS
    DeleteRangeRequest               WRITE       TENANT         no   WRITE       TURNS
    TxnRequest                       WRITE       TENANT         no   WRITE       TURNS
    CompactionRequest                WRITE       TENANT         no   COMPACTION  BRIEF
    WatchRequest                     READ        TENANT         no   READ        ENDLESS
    WatchCreateRequest               READ        TENANT         no   READ        ENDLESS
    LeaseGrantRequest                WRITE       TENANT         no   WRITE       TURNS
    LeaseRevokeRequest               WRITE       TENANT         no   WRITE       BRIEF
    LeaseKeepAliveRequest            READ        TENANT         no   KEEPALIVE   ENDLESS
    LeaseTimeToLiveRequest           READ        TENANT         no   READ        BRIEF
    LeaseLeasesRequest               READ        TENANT         yes  READ        BRIEF
    LockRequest                      WRITE       TENANT         no   WRITE       ENDLESS
    UnlockRequest                    WRITE       TENANT         no   WRITE       BRIEF
    CampaignRequest                  WRITE       TENANT         no   WRITE       ENDLESS
    ProclaimRequest                  WRITE       TENANT         no   WRITE       BRIEF
    LeaderRequest                    READ        TENANT         no   READ        FOLLOWS
    ResignRequest                    WRITE       TENANT         no   WRITE       BRIEF
    GetRequest                       READ        TENANT         no   READ        BRIEF
    DeleteRequest                    WRITE       TENANT         no   WRITE       TURNS
    ScanRequest                      READ        TENANT         no   READ        BRIEF
    GetClusterStatusRequest          STATUS      TENANT         yes  READ        BRIEF
    GetNodeInfoRequest               STATUS      TENANT         yes  READ        BRIEF
    AuthenticateRequest              STATUS      SIGN_IN        yes  NONE        BRIEF
    AuthEnableRequest                WRITE       TENANT         no   WRITE       BRIEF
    AuthDisableRequest               WRITE       TENANT         no   WRITE       BRIEF
    AuthStatusRequest                REPAIR      TENANT         yes  READ        BRIEF
    AuthUserAddRequest               WRITE       TENANT         no   WRITE       BRIEF
    AuthUserGetRequest               READ        TENANT         yes  READ        BRIEF
    AuthUserListRequest              READ        TENANT         yes  READ        BRIEF
    AuthUserDeleteRequest            WRITE       TENANT         no   WRITE       BRIEF
    AuthUserChangePasswordRequest    WRITE       TENANT         no   WRITE       BRIEF
    AuthUserGrantRoleRequest         WRITE       TENANT         no   WRITE       BRIEF
    AuthUserRevokeRoleRequest        WRITE       TENANT         no   WRITE       BRIEF
    AuthRoleAddRequest               WRITE       TENANT         no   WRITE       BRIEF
    AuthRoleGetRequest               READ        TENANT         yes  READ        BRIEF
    AuthRoleListRequest              READ        TENANT         yes  READ        BRIEF
    AuthRoleDeleteRequest            WRITE       TENANT         no   WRITE       BRIEF
    AuthRoleGrantPermissionRequest   WRITE       TENANT         no   WRITE       BRIEF
    AuthRoleRevokePermissionRequest  WRITE       TENANT         no   WRITE       BRIEF
    StatusRequest                    STATUS      TENANT         yes  READ        BRIEF
    AlarmRequest                     REPAIR      TENANT         yes  WRITE       BRIEF
    DefragmentRequest                REPAIR      TENANT         yes  READ        BRIEF
    HashRequest                      REPAIR      TENANT         yes  WHOLE       BRIEF
    HashKVRequest                    REPAIR      TENANT         yes  WHOLE       BRIEF
    SnapshotRequest                  LOCAL_READ  TENANT         no   WHOLE       BRIEF
    MemberListRequest                REPAIR      TENANT         yes  READ        TURNS
    VersionRequest                   STATUS      TENANT         yes  READ        BRIEF
    SearchRequest                    READ        TENANT         no   READ        TURNS
    AddIndexRequest                  WRITE       TENANT         no   WRITE       BRIEF
    ListIndexesRequest               READ        TENANT         yes  READ        BRIEF
    RemoveIndexRequest               WRITE       TENANT         no   WRITE       BRIEF
    TopRequest                       STATUS      TENANT         yes  READ        BRIEF
    SpaceRequest                     LOCAL_READ  TENANT         no   READ        BRIEF
    RevisionAtRequest                LOCAL_READ  TENANT         no   READ        BRIEF
    RevisionTimesRequest             LOCAL_READ  TENANT         no   READ        BRIEF
    HistoryRequest                   READ        TENANT         yes  READ        BRIEF
    StandbyStatusRequest             STATUS      TENANT         yes  READ        BRIEF
    BackupReport                     STATUS      TENANT         yes  READ        BRIEF
    ChangeModeRequest                WRITE       ADMINISTRATOR  yes  NONE        BRIEF
    ImportRequest                    WRITE       ADMINISTRATOR  yes  IMPORT      BRIEF
    MemberAddRequest                 REPAIR      CLUSTER        yes  NONE        BRIEF
    MemberRemoveRequest              REPAIR      CLUSTER        yes  NONE        BRIEF
    MemberUpdateRequest              REPAIR      CLUSTER        yes  NONE        BRIEF
    MemberPromoteRequest             REPAIR      CLUSTER        yes  NONE        BRIEF
    MoveLeaderRequest                REPAIR      CLUSTER        yes  NONE        BRIEF
    DowngradeRequest                 WRITE       CLUSTER        yes  NONE        BRIEF
    UpgradeStatusRequest             STATUS      CLUSTER        yes  NONE        BRIEF
    FinishUpgradeRequest             WRITE       CLUSTER        yes  NONE        BRIEF
    ReloadSettingsRequest            STATUS      CLUSTER        yes  NONE        BRIEF
    CheckOverridesRequest            STATUS      CLUSTER        yes  NONE        BRIEF
    LogLevelRequest                  STATUS      CLUSTER        yes  NONE        BRIEF
    AddTenantRequest                 WRITE       CLUSTER        yes  NONE        BRIEF
    GetTenantRequest                 STATUS      CLUSTER        yes  NONE        BRIEF
    ListTenantsRequest               STATUS      CLUSTER        yes  NONE        BRIEF
    SetTenantRequest                 WRITE       CLUSTER        yes  NONE        BRIEF
    RemoveTenantRequest              WRITE       CLUSTER        yes  NONE        BRIEF
    BeginTenantRestoreRequest        WRITE       CLUSTER        yes  NONE        BRIEF
    FinishTenantRestoreRequest       WRITE       CLUSTER        yes  NONE        BRIEF
    PlaceTenantRequest               WRITE       CLUSTER        yes  NONE        BRIEF
    ListRepeatableWritesRequest      READ        CLUSTER        yes  NONE        BRIEF
    HealthCheckRequest               STATUS      ANYBODY        yes  NONE        FOLLOWS
    ServerReflectionRequest          STATUS      ANYBODY        yes  NONE        ENDLESS
    """;

    private static final Map<String, RequestRow> BY_NAME =
            TABLE.lines()
                    .map(RequestRow::parse)
                    .collect(Collectors.toUnmodifiableMap(RequestRow::name, type -> type));

    private static RequestRow parse(String row) {
        String[] cells = row.split(" +", -1);
        return new RequestRow(
                cells[0],
                RequestKind.valueOf(cells[1]),
                Audience.valueOf(cells[2]),
                cells[3].equals("yes"),
                Charge.valueOf(cells[4]),
                Call.valueOf(cells[5]));
    }

    public static Collection<RequestRow> all() {
        return BY_NAME.values();
    }

    public static RequestRow of(Message request) {
        // The descriptor would take a start longer to load.
        return named(request.getClass().getSimpleName());
    }

    public static RequestRow named(String name) {
        RequestRow row = BY_NAME.get(name);
        if (row == null) {
            throw new IllegalStateException("the table of requests has no row for " + name);
        }
        return row;
    }

    /** Whether a tenant besides "default" has it, for its own clients or for the administrator. */
    public boolean isOfTenant(boolean entered) {
        return audience.isOfTenant(entered);
    }
}
