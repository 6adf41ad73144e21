package io.metastore.node.access;

import com.google.protobuf.Message;
import io.metastore.api.admin.StandbyState;
import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.api.etcdserverpb.SnapshotRequest;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.WatchCreateRequest;
import io.metastore.apply.TxnReads;
import io.metastore.node.runtime.StandbyException;
import org.jspecify.annotations.Nullable;

/**
 * What a standby serves. Its data is behind that of the primary, so it serves only those who have
 * accepted that. While it loads, its keys are no state that the primary ever had.
 */
final class StandbyRules {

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
                || (request == null
                        ? kind == RequestKind.STATUS
                        : RequestRow.of(request).atStandby() == RequestRow.AtStandby.ALWAYS)) {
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
