package io.metastore.node.access;

import com.google.protobuf.Message;
import io.metastore.api.admin.ChangeModeRequest;
import io.metastore.api.admin.FinishUpgradeRequest;
import io.metastore.api.admin.ImportRequest;
import io.metastore.api.admin.ListIndexesRequest;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.etcdserverpb.AuthRoleGetRequest;
import io.metastore.api.etcdserverpb.AuthRoleListRequest;
import io.metastore.api.etcdserverpb.AuthUserGetRequest;
import io.metastore.api.etcdserverpb.AuthUserListRequest;
import io.metastore.api.etcdserverpb.DowngradeRequest;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.api.tenant.AddTenantRequest;
import io.metastore.api.tenant.BeginTenantRestoreRequest;
import io.metastore.api.tenant.FinishTenantRestoreRequest;
import io.metastore.api.tenant.ListRepeatableWritesRequest;
import io.metastore.api.tenant.PlaceTenantRequest;
import io.metastore.api.tenant.RemoveTenantRequest;
import io.metastore.api.tenant.SetTenantRequest;
import io.metastore.apply.TxnReads;
import io.metastore.node.runtime.StandbyException;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * What a standby serves. Its data is behind that of the primary, so it serves only those who have
 * accepted that. While it loads, its keys are no state that the primary ever had.
 */
final class StandbyRules {
    /**
     * They are about the cluster itself, its tenants, its users, its indexes, or the IDs of its
     * leases.
     */
    private static final Set<Class<? extends Message>> ALWAYS =
            Set.of(
                    ChangeModeRequest.class,
                    AddTenantRequest.class,
                    SetTenantRequest.class,
                    RemoveTenantRequest.class,
                    BeginTenantRestoreRequest.class,
                    FinishTenantRestoreRequest.class,
                    PlaceTenantRequest.class,
                    ListRepeatableWritesRequest.class,
                    ImportRequest.class,
                    FinishUpgradeRequest.class,
                    DowngradeRequest.class,
                    LeaseLeasesRequest.class,
                    ListIndexesRequest.class,
                    AuthUserGetRequest.class,
                    AuthUserListRequest.class,
                    AuthRoleGetRequest.class,
                    AuthRoleListRequest.class);

    private StandbyRules() {}

    /**
     * Returns if a cluster in this state serves a request.
     *
     * @param request null if only its kind is known
     * @param acceptsStandby whether the client wants the data of a standby for all reads
     * @throws StandbyException otherwise
     */
    static void admit(
            StandbyState state,
            RequestKind kind,
            @Nullable Message request,
            boolean acceptsStandby) {
        if (state.getMode() == Mode.PRIMARY
                || kind == RequestKind.STATUS
                || kind == RequestKind.REPAIR
                || (request != null && ALWAYS.contains(request.getClass()))) {
            return;
        }
        if (request instanceof SnapshotRequest && acceptsStandby && state.getLastRow().isEmpty()) {
            // It has no keys. Whoever cancels the first copy needs the users.
            return;
        }
        boolean local =
                kind == RequestKind.LOCAL_READ
                        || (kind == RequestKind.READ && (acceptsStandby || mayLag(request)));
        if (!local || state.getMode() != Mode.STANDBY) {
            throw new StandbyException(state.getPrimary());
        }
    }

    private static boolean mayLag(@Nullable Message request) {
        return request instanceof WatchCreateRequest
                || (request instanceof TxnRequest txn && TxnReads.isSerializable(txn));
    }
}
