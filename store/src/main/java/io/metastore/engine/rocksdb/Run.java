package io.metastore.engine.rocksdb;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantRows;
import io.metastore.engine.values.ValueFile;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * The range of one tenant's history in which all its pointers into one value file lie. Rows with
 * records lie between them. It is a row of the {@link ValueCatalog}, and only that changes it.
 */
final class Run {
    static final byte[] PREFIX = "values/".getBytes(US_ASCII);

    final int file;
    final int tenant;
    byte[] first = {};
    byte[] last = {};

    /** What the file had after the last record of this run. */
    ValueFile.Content content = new ValueFile.Content(0, 0);

    /** The sum of its pointers, with those deleted since they were counted. 0 if it has none. */
    long countedBytes;

    int largestBytes;

    /** The rows in the range that were deleted or replaced since then. */
    long deletions;

    /** The part of its sum whose records have moved into their rows since then. Not stored. */
    long movedBytes;

    Run(int file, int tenant) {
        this.file = file;
        this.tenant = tenant;
    }

    static Run of(byte[] key, byte[] row) {
        ByteBuffer name = ByteBuffer.wrap(key).position(PREFIX.length);
        var run = new Run(name.getInt(), name.getInt());
        ByteBuffer fields = ByteBuffer.wrap(row);
        run.content = new ValueFile.Content(fields.getInt(), fields.getInt());
        run.countedBytes = fields.getLong();
        run.largestBytes = fields.getInt();
        run.deletions = fields.getLong();
        run.first = new byte[fields.getInt()];
        fields.get(run.first);
        run.last = Arrays.copyOfRange(row, fields.position(), row.length);
        return run;
    }

    byte[] key() {
        return ByteBuffer.allocate(PREFIX.length + 2 * Integer.BYTES)
                .put(PREFIX)
                .putInt(file)
                .putInt(tenant)
                .array();
    }

    byte[] row() {
        return ByteBuffer.allocate(4 * Integer.BYTES + 2 * Long.BYTES + first.length + last.length)
                .putInt(content.bytes())
                .putInt(content.checksum())
                .putLong(countedBytes)
                .putInt(largestBytes)
                .putLong(deletions)
                .putInt(first.length)
                .put(first)
                .put(last)
                .array();
    }

    Keyspace keyspace() {
        return tenant == TenantRows.DEFAULT ? Keyspace.HISTORY : Keyspace.TENANT_HISTORY;
    }

    Bounds bounds() {
        return new Bounds(first, Arrays.copyOf(last, last.length + 1), Direction.FORWARD);
    }
}
