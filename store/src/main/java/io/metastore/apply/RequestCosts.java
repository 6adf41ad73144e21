package io.metastore.apply;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.command.Command;
import java.util.List;

/** Estimates how many bytes a request may add to the store, as etcd does. Deletions cost 0. */
public final class RequestCosts {
    /** The cost of a lease. */
    public static final long LEASE_BYTES = 64;

    /** The cost of a put in addition to the size of key and value. */
    static final long PUT_BYTES = 256;

    /**
     * What the rows of a new key take besides the key and the value; see {@link
     * TenantUsage#rowBytes}.
     */
    private static final long ROWS_BYTES = 360;

    /** What a row of a lease, a user or a role takes at most besides its content. */
    private static final long ROW_BYTES = 100;

    private RequestCosts() {}

    /**
     * The most that a put adds to the rows of a tenant. Unlike etcd's estimate, it has the copies
     * of the key.
     */
    static long stored(PutRequest put, long valueBytes) {
        long key = put.getKey().size();
        long copies = 4 * key + 2 * zeros(put.getKey());
        return ROWS_BYTES + copies + valueBytes + (put.getLease() == 0 ? 0 : ROW_BYTES + key);
    }

    private static long zeros(ByteString key) {
        long zeros = 0;
        for (int i = 0; i < key.size(); i++) {
            zeros += key.byteAt(i) == 0 ? 1 : 0;
        }
        return zeros;
    }

    /** The most that a command without puts adds to them. */
    static long stored(Command command) {
        return switch (command.getRequestCase()) {
            case LEASE_GRANT -> ROW_BYTES;
            // The name is in the key, too.
            case AUTH_USER_ADD, AUTH_ROLE_ADD -> ROW_BYTES + 2L * command.getSerializedSize();
            case AUTH_USER_GRANT_ROLE, AUTH_ROLE_GRANT_PERMISSION -> command.getSerializedSize();
            default -> 0;
        };
    }

    /** Whether a command may add to the rows of a tenant, other than by an import. */
    public static boolean mayAdd(Command command) {
        return command.hasPut() || command.hasTxn() || stored(command) > 0;
    }

    /** The puts of a command that keep a value, in all branches. */
    public static int keptValues(Command command) {
        return command.hasTxn()
                ? keptValues(command.getTxn())
                : command.getPut().getIgnoreValue() ? 1 : 0;
    }

    private static int keptValues(TxnRequest txn) {
        return keptValues(txn.getSuccessList()) + keptValues(txn.getFailureList());
    }

    private static int keptValues(List<RequestOp> ops) {
        int kept = 0;
        for (RequestOp op : ops) {
            kept +=
                    op.hasRequestTxn()
                            ? keptValues(op.getRequestTxn())
                            : op.getRequestPut().getIgnoreValue() ? 1 : 0;
        }
        return kept;
    }

    public static long put(PutRequest put) {
        return PUT_BYTES + put.getKey().size() + put.getValue().size();
    }

    /** The cost of the more expensive branch, including nested txns. */
    public static long txn(TxnRequest txn) {
        return Math.max(branch(txn.getSuccessList()), branch(txn.getFailureList()));
    }

    private static long branch(List<RequestOp> ops) {
        long cost = 0;
        for (RequestOp op : ops) {
            cost +=
                    switch (op.getRequestCase()) {
                        case REQUEST_PUT -> put(op.getRequestPut());
                        case REQUEST_TXN -> txn(op.getRequestTxn());
                        case REQUEST_RANGE, REQUEST_DELETE_RANGE, REQUEST_NOT_SET -> 0;
                    };
        }
        return cost;
    }
}
