package io.metastore.engine.rocksdb;

import com.google.common.primitives.Bytes;
import com.google.common.primitives.Ints;
import com.google.protobuf.ByteString;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantRows;
import io.metastore.engine.View;
import io.metastore.engine.values.Pointer;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiFunction;
import org.jspecify.annotations.Nullable;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * What one batch does to value files. A batch may be discarded, so its large rows of HISTORY wait
 * for the commit, which writes each as a record or as a pointer. Confined to the batch.
 */
final class HistoryWrites {
    private static final class Row {
        final Keyspace history;
        final byte[] key;
        final byte[] record;

        Row(Keyspace history, byte[] key, byte[] record) {
            this.history = history;
            this.key = key;
            this.record = record;
        }
    }

    private final Database database;
    private final FiledRecords filed;
    private final KeyTrees trees;
    private final List<Row> large = new ArrayList<>();

    /**
     * @param trees those of the commit before
     */
    HistoryWrites(Database database, KeyTrees trees) {
        this.database = database;
        this.filed = database.filed();
        this.trees = trees;
    }

    /** Learns of a put in any keyspace. Returns whether it will write the row itself. */
    boolean takes(Keyspace keyspace, byte[] key, byte[] value) {
        removing(keyspace, key);
        return keyspace.role() == Keyspace.HISTORY
                && value.length >= SharedValue.BYTES_MIN
                && large.add(new Row(keyspace, key, value));
    }

    /** Learns of a deletion in any keyspace. */
    void removing(Keyspace keyspace, byte[] key) {
        if (keyspace.role() == Keyspace.HISTORY) {
            filed.catalog.removing(keyspace.tenantOf(key), key);
        }
    }

    /** Learns that a record takes the place of its pointer. */
    void moving(Keyspace history, byte[] key, Pointer pointer) {
        filed.catalog.removing(history.tenantOf(key), key, pointer.countedBytes());
        filed.uncompressedBytes.addAndGet(pointer.recordBytes() - pointer.countedBytes());
    }

    /**
     * @param meta META as the commit leaves it
     * @param written the last write of the batch to a row
     */
    @SuppressWarnings("ReferenceEquality")
    void addTo(
            WriteBatch commit, View meta, BiFunction<Keyspace, byte[], byte @Nullable []> written)
            throws RocksDBException {
        filed.requireIntact();
        if (!large.isEmpty()) {
            boolean allowed = database.takesValueFiles() && filed.options.allowed().test(meta);
            for (Row row : large) {
                if (written.apply(row.history, row.key) == row.record) {
                    commit.put(
                            database.familyForWrites(row.history), row.key, stored(row, allowed));
                }
            }
            filed.files.endCommit();
        }
        filed.catalog.write(commit, database.ownFamily());
    }

    private byte[] stored(Row row, boolean allowed) {
        int tenant = row.history.tenantOf(row.key);
        boolean hasOwner = row.history.isTwin() == (tenant != TenantRows.DEFAULT);
        if (!allowed || !hasOwner || !filed.catalog.isAboveRuns(tenant, row.key)) {
            filed.files.pass(tenant, row.record);
            return row.record;
        }
        Pointer pointer = filed.files.add(tenant, row.record, key -> live(tenant, key));
        if (pointer == null) {
            return row.record;
        }
        try {
            filed.catalog.added(
                    tenant, row.key, pointer, filed.files.get(pointer.file()).content());
        } catch (IOException e) {
            throw filed.failed("write", e);
        }
        return pointer.toRow();
    }

    private @Nullable ByteBuffer live(int tenant, ByteString userKey) {
        byte[] key = userKey.toByteArray();
        Object row =
                tenant == TenantRows.DEFAULT
                        ? trees.plain().rows.get(key)
                        : trees.twin().rows.get(Bytes.concat(Ints.toByteArray(tenant), key));
        return row instanceof LargeRow found ? found.slot.view() : null;
    }
}
