package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** Reads many keys by their names, because the user may not be allowed to read those in between. */
record NamedKeys(Invocation call) {
    private static final int TXN_KEYS_MAX = 100;

    /** The value is empty if the key is missing, or if the permission to read it is denied. */
    record Read(ByteString key, Optional<KeyValue> value, boolean denied) {}

    /** One result for each key, in their order. Only one batch is in memory at a time. */
    Iterator<Read> read(Iterable<ByteString> keys) {
        return Iterators.concat(
                Iterators.transform(
                        Iterators.partition(keys.iterator(), TXN_KEYS_MAX), this::readBatch));
    }

    /** Halves a batch that has a forbidden key, or that exceeds the member's limits. */
    private Iterator<Read> readBatch(List<ByteString> keys) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        keys.forEach(key -> txn.addSuccessBuilder().getRequestRangeBuilder().setKey(key));
        try {
            var ranges = call.kv().txn(txn.build()).getResponsesList();
            List<Read> results = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                var value = ranges.get(i).getResponseRange().getKvsList().stream().findAny();
                results.add(new Read(keys.get(i), value, /* denied= */ false));
            }
            return results.iterator();
        } catch (StatusRuntimeException e) {
            Status.Code code = e.getStatus().getCode();
            boolean denied = code == Status.Code.PERMISSION_DENIED;
            int half = keys.size() / 2;
            if (half > 0 && (denied || code == Status.Code.INVALID_ARGUMENT)) {
                return Iterators.concat(
                        readBatch(keys.subList(0, half)),
                        readBatch(keys.subList(half, keys.size())));
            }
            if (!denied) {
                throw e;
            }
            return List.of(new Read(keys.get(0), Optional.empty(), denied)).iterator();
        }
    }
}
