package io.metastore.cli.etcdctl.transfer;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Client;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import java.util.Iterator;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/**
 * Compares keys of the source and the destination page by page, and copies those that differ.
 *
 * @param deletes whether keys that only the destination has are deleted
 * @param leftOut runs for each key with a lease that is not copied
 */
record MirrorComparison(
        MirrorKeys keys, Client source, Client destination, boolean deletes, Runnable leftOut) {
    private static final long PAGE_KEYS = 100;
    private static final ByteString ZERO = ByteString.copyFrom(new byte[1]);

    /** Compares the first keys of a range of the source. Returns the rest, if there is one. */
    Optional<KeyRange> next(KeyRange range, MirrorTarget target) {
        var request = range.read().setLimit(PAGE_KEYS).build();
        RangeResponse page = source.stub(KVGrpc::newBlockingStub).range(request);
        boolean more = page.getMore() && page.getKvsCount() > 0;
        ByteString end =
                more ? page.getKvs(page.getKvsCount() - 1).getKey().concat(ZERO) : range.end();
        KeyRange compared = keys.target(new KeyRange(range.key(), end));
        merge(page, new KeyPages(destination, compared, 0, false), target);
        return more ? Optional.of(new KeyRange(end, range.end())) : Optional.empty();
    }

    /** Both sides are in the same order, because only their prefixes differ. */
    private void merge(RangeResponse page, Iterator<KeyValue> existing, MirrorTarget target) {
        KeyValue other = following(existing);
        for (KeyValue pair : page.getKvsList()) {
            if (keys.isState(pair.getKey())) {
                continue;
            }
            if (keys.isLeftOut(pair)) {
                leftOut.run();
                continue;
            }
            ByteString key = keys.renamed(pair.getKey());
            while (other != null && order(other.getKey(), key) < 0) {
                surplus(other.getKey(), target);
                other = following(existing);
            }
            boolean exists = other != null && other.getKey().equals(key);
            if (!exists || !other.getValue().equals(pair.getValue())) {
                target.put(key, pair.getValue());
            }
            if (exists) {
                other = following(existing);
            }
        }
        while (other != null) {
            surplus(other.getKey(), target);
            other = following(existing);
        }
    }

    private static int order(ByteString left, ByteString right) {
        return ByteString.unsignedLexicographicalComparator().compare(left, right);
    }

    private static @Nullable KeyValue following(Iterator<KeyValue> pairs) {
        return pairs.hasNext() ? pairs.next() : null;
    }

    private void surplus(ByteString key, MirrorTarget target) {
        if (deletes && !keys.isState(key)) {
            target.delete(key);
        }
    }
}
