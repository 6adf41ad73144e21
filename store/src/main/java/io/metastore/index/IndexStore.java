package io.metastore.index;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.EtcdError;
import io.metastore.api.admin.Index;
import io.metastore.api.admin.IndexList;
import io.metastore.command.IndexChange;
import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;

/** The declarations of the indexes, in one row. Only the apply thread changes them. */
public final class IndexStore {

    /** Absent while there are none. */
    private static final byte[] ROW = "indexes".getBytes(StandardCharsets.US_ASCII);

    private final View engine;
    private volatile IndexList declared;

    public IndexStore(View engine) {
        this.engine = engine;
        declared = read(engine);
    }

    /** The declarations in a view. */
    public static IndexList read(View view) {
        byte[] row = view.get(Keyspace.META, ROW);
        try {
            return row == null ? IndexList.getDefaultInstance() : IndexList.parseFrom(row);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalStateException("the row of the indexes cannot be decoded", e);
        }
    }

    /** Reloads them after the state of the engine was replaced. */
    public void reload() {
        declared = read(engine);
    }

    /** In the order of their names. Any thread; cheap. */
    public List<Index> declared() {
        return declared.getIndexesList();
    }

    /**
     * Returns the index that was added or removed.
     *
     * @throws io.metastore.api.EtcdException if nothing has changed, unless this very index exists
     */
    public Index apply(WriteBatch batch, IndexChange change) {
        Map<String, Index> byName = new TreeMap<>();
        declared().forEach(index -> byName.put(index.getName(), index));
        Index index = change.getIndex();
        Index before = byName.remove(index.getName());
        if (change.getRemove()) {
            if (before == null) {
                throw EtcdError.INDEX_NOT_FOUND.exception();
            }
            index = before;
        } else if (before != null && !before.equals(index)) {
            throw EtcdError.INDEX_EXISTS.exception();
        } else if (before == null && byName.size() >= change.getIndexesMax()) {
            throw EtcdError.TOO_MANY_INDEXES.exception();
        } else {
            byName.put(index.getName(), index);
        }
        replace(batch, IndexList.newBuilder().addAllIndexes(byName.values()).build());
        return index;
    }

    /** Writes nothing if the declarations are the same. */
    public void replace(WriteBatch batch, IndexList next) {
        if (next.equals(declared)) {
            return;
        }
        if (next.getIndexesCount() == 0) {
            batch.delete(Keyspace.META, ROW);
        } else {
            batch.put(Keyspace.META, ROW, next.toByteArray());
        }
        declared = next;
    }
}
