package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.etcdserverpb.TxnResponse;
import io.metastore.undo.objects.OwnerEdits;
import java.util.List;

/** The transaction that puts some keys back if none of them has changed. */
final class RestoreTxn {
    private RestoreTxn() {}

    static TxnRequest of(List<Difference> differences) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        for (Difference difference : differences) {
            ByteString key = difference.key();
            txn.addCompareBuilder()
                    .setKey(key)
                    .setTarget(Compare.CompareTarget.MOD)
                    .setResult(Compare.CompareResult.EQUAL)
                    .setModRevision(difference.modRevision());
            if (difference.past() == null) {
                txn.addSuccessBuilder().getRequestDeleteRangeBuilder().setKey(key);
            } else {
                txn.addSuccessBuilder()
                        .getRequestPutBuilder()
                        .setKey(key)
                        .setValue(
                                OwnerEdits.without(
                                        difference.past().getValue(),
                                        difference.handling().withheldUids()))
                        .setLease(difference.lease());
            }
            txn.addFailureBuilder().getRequestRangeBuilder().setKey(key).setKeysOnly(true);
        }
        return txn.build();
    }

    /** The first key that had changed when the transaction was refused. */
    static ByteString conflict(List<Difference> differences, TxnResponse response) {
        for (int i = 0; i < differences.size(); i++) {
            RangeResponse range = response.getResponses(i).getResponseRange();
            long modRevision = range.getKvsCount() == 0 ? 0 : range.getKvs(0).getModRevision();
            if (modRevision != differences.get(i).modRevision()) {
                return differences.get(i).key();
            }
        }
        throw new IllegalStateException("a refused transaction names no key that has changed");
    }
}
