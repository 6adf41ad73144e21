package io.metastore.cli.bench.load;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.Compare.CompareResult;
import io.metastore.api.etcdserverpb.Compare.CompareTarget;
import io.metastore.api.etcdserverpb.DeleteRangeRequest;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.etcdserverpb.RequestOp;
import io.metastore.api.etcdserverpb.TxnRequest;

/**
 * The key with which a client queues for a lock, and the requests for it. All keys of a lock share
 * a prefix. The client with the oldest key holds the lock.
 *
 * @param lock prefix of the lock's keys, ending with a slash
 * @param lease lease that the key is attached to
 */
record LockKey(String lock, long lease) {
    private static final char AFTER_SLASH = '/' + 1;

    ByteString key() {
        return ByteString.copyFromUtf8(lock + Long.toHexString(lease));
    }

    /** Creates the key unless it exists, and returns the holder of the lock. */
    TxnRequest queue() {
        ByteString key = key();
        var put = PutRequest.newBuilder().setKey(key).setLease(lease);
        var get = RangeRequest.newBuilder().setKey(key);
        var holder = queued(SortOrder.ASCEND);
        return TxnRequest.newBuilder()
                .addCompare(
                        Compare.newBuilder()
                                .setKey(key)
                                .setTarget(CompareTarget.CREATE)
                                .setResult(CompareResult.EQUAL)
                                .setCreateRevision(0))
                .addSuccess(RequestOp.newBuilder().setRequestPut(put))
                .addSuccess(RequestOp.newBuilder().setRequestRange(holder))
                .addFailure(RequestOp.newBuilder().setRequestRange(get))
                .addFailure(RequestOp.newBuilder().setRequestRange(holder))
                .build();
    }

    /** Finds the latest key created before a revision. */
    RangeRequest predecessor(long revision) {
        return queued(SortOrder.DESCEND).setMaxCreateRevision(revision - 1).build();
    }

    private RangeRequest.Builder queued(SortOrder order) {
        String end = lock.substring(0, lock.length() - 1) + AFTER_SLASH;
        return RangeRequest.newBuilder()
                .setKey(ByteString.copyFromUtf8(lock))
                .setRangeEnd(ByteString.copyFromUtf8(end))
                .setSortTarget(SortTarget.CREATE)
                .setSortOrder(order)
                .setLimit(1);
    }

    /** Checks whether the key still exists. */
    RangeRequest self() {
        return RangeRequest.newBuilder().setKey(key()).build();
    }

    DeleteRangeRequest leave() {
        return DeleteRangeRequest.newBuilder().setKey(key()).build();
    }
}
