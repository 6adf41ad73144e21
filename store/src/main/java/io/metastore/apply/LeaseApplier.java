package io.metastore.apply;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.etcdserverpb.LeaseGrantResponse;
import io.metastore.api.etcdserverpb.LeaseKeepAliveRequest;
import io.metastore.api.etcdserverpb.LeaseKeepAliveResponse;
import io.metastore.api.etcdserverpb.LeaseRevokeRequest;
import io.metastore.api.etcdserverpb.LeaseRevokeResponse;
import io.metastore.command.LeaseExpiry;
import io.metastore.lease.Lease;
import io.metastore.mvcc.WriteTxn;
import java.util.List;
import java.util.function.Predicate;

/** Applies grants, keepalives, revocations and expiries of leases. */
final class LeaseApplier {
    /** What a key takes in a batch besides its copies. */
    private static final int KEY_BYTES = 500;

    private static final int KEY_COPIES = 5;

    /** A lease that takes less ends at once, whatever others in its entry have taken. */
    private static final int SMALL_BYTES = 64 << 10;

    private LeaseApplier() {}

    static LeaseGrantResponse grant(ApplyContext context, LeaseGrantRequest request) {
        Lease lease = context.leases().grant(request.getID(), request.getTTL());
        return LeaseGrantResponse.newBuilder()
                .setHeader(context.header(context.begin().revision()))
                .setID(lease.id())
                .setTTL(lease.ttlSeconds())
                .build();
    }

    /** An unknown lease is not an error. The response then has a TTL of 0. */
    static LeaseKeepAliveResponse keepAlive(ApplyContext context, LeaseKeepAliveRequest request) {
        Lease lease = context.leases().keepAlive(request.getID());
        return LeaseKeepAliveResponse.newBuilder()
                .setHeader(context.header(context.begin().revision()))
                .setID(request.getID())
                .setTTL(lease == null ? 0 : lease.ttlSeconds())
                .build();
    }

    static LeaseRevokeResponse revoke(ApplyContext context, LeaseRevokeRequest request) {
        long revision = revoke(context, request.getID());
        return LeaseRevokeResponse.newBuilder().setHeader(context.header(revision)).build();
    }

    /**
     * Revokes those leases that are still expired. A keepalive may have renewed some in the
     * meantime.
     */
    static LeaseExpiry expire(ApplyContext context, LeaseExpiry expiry) {
        for (long id : expiry.getIdsList()) {
            if (context.leases().isExpired(id)) {
                revoke(context, id);
                if (!context.leases().exists(id)) {
                    context.leaseExpired();
                }
            }
        }
        return expiry;
    }

    /**
     * Revokes one lease and deletes its keys in one revision. If no entry has the memory for that,
     * each takes a part.
     */
    private static long revoke(ApplyContext context, long id) {
        long bytesMax =
                Math.max(SMALL_BYTES, context.allowance.revokedBytesMax() - context.revokedBytes);
        long[] bytes = {0};
        Predicate<byte[]> fits =
                key -> {
                    boolean room = bytes[0] < bytesMax;
                    bytes[0] += bytes(key);
                    return room;
                };
        List<byte[]> keys = context.leases().revoke(id, fits, context.revokedBytes == 0);
        context.revokedBytes += keys.stream().mapToLong(LeaseApplier::bytes).sum();
        WriteTxn txn = context.begin();
        for (byte[] key : keys) {
            txn.deleteRange(UnsafeByteOperations.unsafeWrap(key), ByteString.EMPTY, deleted -> {});
        }
        long revision = txn.revision();
        context.end(txn);
        return revision;
    }

    private static long bytes(byte[] key) {
        return KEY_BYTES + (long) KEY_COPIES * key.length;
    }
}
