package io.metastore.rest.key;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.ResponseOp;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.rest.key.KeyAnswer.Outcome;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The txns that write single keys, and what their responses mean. */
final class KeyTxns {
    private KeyTxns() {}

    /**
     * A txn that puts a key.
     *
     * @param lease the lease of the key; 0 for none
     * @param readable whether the client may see what the put has made of the key
     */
    static TxnRequest put(PutKey put, long lease, boolean readable) {
        TxnRequest.Builder txn = txn(put.key(), put.conditions());
        txn.addSuccessBuilder()
                .setRequestPut(
                        PutRequest.newBuilder()
                                .setKey(put.key())
                                .setValue(put.value())
                                .setLease(lease)
                                .setIgnoreLease(put.lease().keep())
                                .setPrevKv(put.prevKv()));
        if (readable) {
            txn.addSuccessBuilder()
                    .setRequestRange(RangeRequest.newBuilder().setKey(put.key()).setKeysOnly(true));
        }
        return txn.build();
    }

    static KeyAnswer written(PutKey request, TxnResponse response) {
        if (!response.getSucceeded()) {
            return refused(response);
        }
        var put = response.getResponses(0).getResponsePut();
        KeyValue entry =
                response.getResponsesCount() > 1
                        ? response.getResponses(1).getResponseRange().getKvs(0)
                        : unread(request.key(), response.getHeader().getRevision());
        return new KeyAnswer(
                entry.getVersion() == 1 ? Outcome.CREATED : Outcome.REPLACED,
                response.getHeader().getRevision(),
                entry,
                put.hasPrevKv() ? put.getPrevKv() : null);
    }

    /** What a client learns that may write a key but not read it. */
    private static KeyValue unread(ByteString key, long revision) {
        return KeyValue.newBuilder().setKey(key).setModRevision(revision).build();
    }

    static TxnRequest delete(DeleteKey delete) {
        TxnRequest.Builder txn = txn(delete.key(), delete.conditions());
        txn.addSuccessBuilder()
                .getRequestDeleteRangeBuilder()
                .setKey(delete.key())
                .setPrevKv(delete.prevKv());
        return txn.build();
    }

    static KeyAnswer deleted(TxnResponse response) {
        if (!response.getSucceeded()) {
            return refused(response);
        }
        var deletion = response.getResponses(0).getResponseDeleteRange();
        return new KeyAnswer(
                deletion.getDeleted() == 0 ? Outcome.ABSENT : Outcome.DELETED,
                response.getHeader().getRevision(),
                null,
                first(deletion.getPrevKvsList()));
    }

    private static TxnRequest.Builder txn(ByteString key, List<Condition> conditions) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        conditions.forEach(condition -> txn.addCompare(condition.on(key)));
        if (!conditions.isEmpty()) {
            txn.addFailureBuilder().setRequestRange(RangeRequest.newBuilder().setKey(key));
        }
        return txn;
    }

    private static KeyAnswer refused(TxnResponse response) {
        ResponseOp current = response.getResponses(0);
        return new KeyAnswer(
                Outcome.REFUSED,
                response.getHeader().getRevision(),
                first(current.getResponseRange().getKvsList()),
                null);
    }

    static @Nullable KeyValue first(List<KeyValue> entries) {
        return entries.isEmpty() ? null : entries.get(0);
    }
}
