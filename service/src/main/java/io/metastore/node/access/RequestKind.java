package io.metastore.node.access;

import com.google.protobuf.Message;
import io.metastore.api.admin.BackupReport;
import io.metastore.api.admin.CheckOverridesRequest;
import io.metastore.api.admin.LogLevelRequest;
import io.metastore.api.admin.ReloadSettingsRequest;
import io.metastore.api.admin.RevisionAtRequest;
import io.metastore.api.admin.RevisionTimesRequest;
import io.metastore.api.admin.SpaceRequest;
import io.metastore.api.admin.StandbyStatusRequest;
import io.metastore.api.admin.TopRequest;
import io.metastore.api.admin.UpgradeStatusRequest;
import io.metastore.api.admin.VersionRequest;
import io.metastore.api.etcdserverpb.AlarmRequest;
import io.metastore.api.etcdserverpb.AuthStatusRequest;
import io.metastore.api.etcdserverpb.AuthenticateRequest;
import io.metastore.api.etcdserverpb.DefragmentRequest;
import io.metastore.api.etcdserverpb.HashKVRequest;
import io.metastore.api.etcdserverpb.HashRequest;
import io.metastore.api.etcdserverpb.MemberAddRequest;
import io.metastore.api.etcdserverpb.MemberListRequest;
import io.metastore.api.etcdserverpb.MemberPromoteRequest;
import io.metastore.api.etcdserverpb.MemberRemoveRequest;
import io.metastore.api.etcdserverpb.MemberUpdateRequest;
import io.metastore.api.etcdserverpb.MoveLeaderRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.StatusRequest;
import io.metastore.api.tenant.GetTenantRequest;
import io.metastore.api.tenant.ListTenantsRequest;
import java.util.Map;

/** What a request asks of a member. {@link MemberGate} decides by it. */
public enum RequestKind {
    /** How the member is, and the sign-in that is needed to ask for that. */
    STATUS,
    /** What an operator needs to find a wrong member and to replace it. */
    REPAIR,
    /** Reads the data of this member as it is: a serializable read or a backup. */
    LOCAL_READ,
    /** Any other request that changes no data, including watches. */
    READ,
    /** Any other request. */
    WRITE;

    private static final Map<Class<? extends Message>, RequestKind> BY_TYPE =
            Map.ofEntries(
                    Map.entry(StatusRequest.class, STATUS),
                    Map.entry(VersionRequest.class, STATUS),
                    Map.entry(StandbyStatusRequest.class, STATUS),
                    Map.entry(UpgradeStatusRequest.class, STATUS),
                    Map.entry(TopRequest.class, STATUS),
                    Map.entry(GetTenantRequest.class, STATUS),
                    Map.entry(ListTenantsRequest.class, STATUS),
                    Map.entry(BackupReport.class, STATUS),
                    Map.entry(AuthenticateRequest.class, STATUS),
                    // They concern only this process, and help most when the cluster is in trouble.
                    Map.entry(ReloadSettingsRequest.class, STATUS),
                    Map.entry(CheckOverridesRequest.class, STATUS),
                    Map.entry(LogLevelRequest.class, STATUS),
                    Map.entry(AuthStatusRequest.class, REPAIR),
                    Map.entry(AlarmRequest.class, REPAIR),
                    Map.entry(HashRequest.class, REPAIR),
                    Map.entry(HashKVRequest.class, REPAIR),
                    Map.entry(DefragmentRequest.class, REPAIR),
                    Map.entry(MoveLeaderRequest.class, REPAIR),
                    Map.entry(MemberListRequest.class, REPAIR),
                    Map.entry(MemberAddRequest.class, REPAIR),
                    Map.entry(MemberRemoveRequest.class, REPAIR),
                    Map.entry(MemberUpdateRequest.class, REPAIR),
                    Map.entry(MemberPromoteRequest.class, REPAIR),
                    Map.entry(SpaceRequest.class, LOCAL_READ),
                    // Their reads ask for more unless they are serializable.
                    Map.entry(RevisionAtRequest.class, LOCAL_READ),
                    Map.entry(RevisionTimesRequest.class, LOCAL_READ),
                    Map.entry(SnapshotRequest.class, LOCAL_READ));

    /** The kind of a read of keys. */
    public static RequestKind ofRead(boolean serializable) {
        return serializable ? LOCAL_READ : READ;
    }

    /** The kind of a request that changes nothing. */
    public static RequestKind ofRead(Message request) {
        return request instanceof RangeRequest range
                ? ofRead(range.getSerializable())
                : BY_TYPE.getOrDefault(request.getClass(), READ);
    }

    static RequestKind ofChange(Message request) {
        return BY_TYPE.getOrDefault(request.getClass(), WRITE);
    }
}
