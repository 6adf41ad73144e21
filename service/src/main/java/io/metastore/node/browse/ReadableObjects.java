package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.KeyWalk;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.access.Caller;
import io.metastore.undo.objects.StoredObject;
import io.metastore.undo.objects.StoredObjects;
import java.util.HashMap;
import java.util.Map;
import java.util.Optional;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The objects of Kubernetes that a caller may read at a revision. All visits together do a limited
 * amount of work. Used for one request, by one thread.
 */
final class ReadableObjects implements StoredObjects {
    private final ReadTxn txn;
    private final long revision;
    private final Caller caller;

    /** Any number of owner references can name the same large object. */
    private final Map<String, Optional<StoredObject>> decoded = new HashMap<>();

    private long rowsLeft = 2 * DifferenceReader.ROWS_MAX;
    private long bytesLeft = PageBudget.READ_BYTES_MAX;

    ReadableObjects(ReadTxn txn, long revision, Caller caller) {
        this.txn = txn;
        this.revision = revision;
        this.caller = caller;
    }

    static @Nullable StoredObject of(@Nullable KeyValue version) {
        return version == null
                ? null
                : StoredObject.of(version.getValue(), version.getCreateRevision());
    }

    @Override
    public @Nullable StoredObject get(String key) {
        KeyRange range = KeyRange.of(ByteString.copyFromUtf8(key), ByteString.EMPTY);
        if (!caller.mayRead(range)) {
            return null;
        }
        try (KeyWalk walk = txn.walk(range, revision, DifferenceReader.ROWS_MAX)) {
            return walk.next()
                    ? decoded.computeIfAbsent(
                                    key, unused -> Optional.ofNullable(of(walk.version())))
                            .orElse(null)
                    : null;
        }
    }

    @Override
    public boolean mayRead(String key) {
        return caller.mayRead(ByteString.copyFromUtf8(key));
    }

    @Override
    public boolean visit(String prefix, BiPredicate<String, StoredObject> visitor) {
        KeyRange range = KeyRange.ofPrefix(ByteString.copyFromUtf8(prefix));
        if (!caller.mayRead(range)) {
            return false;
        }
        try (KeyWalk walk = txn.walk(range, revision, DifferenceReader.ROWS_MAX)) {
            while (walk.next()) {
                if (rowsLeft <= 0 || bytesLeft <= 0) {
                    return false;
                }
                KeyValue version = walk.version();
                rowsLeft--;
                bytesLeft -= version.getSerializedSize();
                StoredObject object = of(version);
                if (object != null && !visitor.test(version.getKey().toStringUtf8(), object)) {
                    return true;
                }
            }
            return walk.stoppedAt() == null;
        }
    }
}
