package io.metastore.undo.store;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.TxnRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;

/** The keys of a store at a revision. With 0, each call reads the present. */
public record StoreKeys(Store store, long revision) implements Past {

    private static final int TXN_KEYS_MAX = 100;

    /** The value is empty if the key is missing, or if the permission to read it is denied. */
    public record Read(ByteString key, Optional<KeyValue> value, boolean denied) {}

    @Override
    public Iterator<KeyValue> keys(ByteString prefix) {
        return keys(Range.ofPrefix(prefix), true);
    }

    @Override
    public Iterator<KeyValue> keys(Range range, boolean withValues) {
        return store.keys(range, revision, withValues);
    }

    @Override
    public Optional<KeyValue> get(ByteString key) {
        return Optional.ofNullable(Iterators.getNext(keys(Range.ofKey(key), true), null));
    }

    @Override
    public Iterator<KeyValue> getAll(Collection<ByteString> names) {
        return Iterators.concat(
                Iterators.transform(
                        inBatches(names, false), read -> read.value().stream().iterator()));
    }

    /**
     * One result for each key, in their order. The user need not be allowed to read the keys in
     * between. Only one batch is in memory at a time.
     */
    public Iterator<Read> tryAll(Collection<ByteString> names) {
        return inBatches(names, true);
    }

    private Iterator<Read> inBatches(Collection<ByteString> names, boolean mayBeDenied) {
        return Iterators.concat(
                Iterators.transform(
                        Iterators.partition(names.iterator(), TXN_KEYS_MAX),
                        batch -> read(batch, mayBeDenied)));
    }

    /** Halves a batch that has a forbidden key, or that exceeds the member's limits. */
    private Iterator<Read> read(List<ByteString> keys, boolean mayBeDenied) {
        TxnRequest.Builder txn = TxnRequest.newBuilder();
        keys.forEach(
                key ->
                        txn.addSuccessBuilder()
                                .getRequestRangeBuilder()
                                .setKey(key)
                                .setRevision(revision));
        try {
            var ranges = store.txn(txn.build()).getResponsesList();
            List<Read> results = new ArrayList<>();
            for (int i = 0; i < keys.size(); i++) {
                var value = ranges.get(i).getResponseRange().getKvsList().stream().findAny();
                results.add(new Read(keys.get(i), value, /* denied= */ false));
            }
            return results.iterator();
        } catch (RuntimeException e) {
            boolean denied = mayBeDenied && Fault.of(e) == Fault.DENIED;
            int half = keys.size() / 2;
            if (half > 0 && (denied || Fault.of(e) == Fault.TOO_LARGE)) {
                return Iterators.concat(
                        read(keys.subList(0, half), mayBeDenied),
                        read(keys.subList(half, keys.size()), mayBeDenied));
            }
            if (!denied) {
                throw e;
            }
            return List.of(new Read(keys.get(0), Optional.empty(), denied)).iterator();
        }
    }
}
