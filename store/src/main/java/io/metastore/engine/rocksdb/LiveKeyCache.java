package io.metastore.engine.rocksdb;

import io.metastore.engine.KeyCache;
import io.metastore.engine.memory.ValueCache;
import java.util.List;
import java.util.concurrent.atomic.LongAdder;
import org.rocksdb.ReadOptions;

/**
 * The live keys of an engine that are in memory (ADR 0107). Without them, each compare and each
 * previous value is a lookup in RocksDB, and a count walks over all keys of its range.
 *
 * <p>Each commit publishes {@link KeyTrees} with RocksDB's sequence number, and a snapshot takes
 * them only if it has the same number. Nothing is ever invalidated: trees and values never change,
 * and what is missing is read from the same snapshot of RocksDB.
 *
 * <p>The methods that change it are for the holder of the writer lock, the others for any thread.
 */
final class LiveKeyCache {
    /** Earlier trees may take this part of the limit, on top of it. */
    private static final int HELD_FRACTION = 4;

    private final long heapBytesMax;
    private final ValueCache values;
    private final HeldTrees held = new HeldTrees();
    private final LongAdder valueMisses = new LongAdder();
    private volatile long limitBytes;

    LiveKeyCache(CacheLimits limits) {
        heapBytesMax = limits.treeBytes();
        limitBytes = heapBytesMax;
        values = new ValueCache(limits.slabBytes());
    }

    /** The trees after a commit. They never grow beyond the limit; the loader makes them shrink. */
    KeyTreesEditor edit(KeyTrees base, List<RowChange> changes) {
        var editor = new KeyTreesEditor(base);
        changes.forEach(editor::apply);
        editor.trimTo(Math.max(limitBytes, base.heapBytes()));
        return editor;
    }

    /** Follows when the trees of an editor have been published. */
    void published(KeyTreesEditor editor) {
        editor.updateValues(values);
        held.replaced(editor.replacedBytes(), limitBytes / HELD_FRACTION);
    }

    /** From now on, all readers of a database read the database itself. */
    void drop(Database database) {
        database.publish(KeyTrees.NONE);
        held.releaseAll();
        values.clear();
    }

    /** For the trees of a snapshot. The values that it has to look up stay, if there is room. */
    TreeReader reader(Database database, ReadOptions snapshot) {
        return new TreeReader(
                (latest, key, row) -> {
                    valueMisses.increment();
                    byte[] value = database.get(latest, snapshot, key, row);
                    values.offer(row.slot, value);
                    return value;
                });
    }

    /** For the open batch, which mostly reads values that it is about to replace. */
    TreeReader batchReader(Database database) {
        return new TreeReader(
                (latest, key, row) -> {
                    valueMisses.increment();
                    return database.get(latest, database.newest(), key, row);
                });
    }

    HeldTrees held() {
        return held;
    }

    long limitBytes() {
        return limitBytes;
    }

    /** Any thread. */
    void limitTo(long heapBytes) {
        limitBytes = Math.max(0, Math.min(heapBytesMax, heapBytes));
    }

    long nativeBytes() {
        return values.allocatedBytes();
    }

    KeyCache.Use use(KeyTrees newest) {
        return new KeyCache.Use(
                newest.plain().rows.size() + newest.twin().rows.size(),
                newest.areWhole(),
                newest.heapBytes(),
                values.slabBytes(),
                valueMisses.sum());
    }
}
