package io.metastore.engine.memory;

import io.metastore.engine.Keyspace;
import io.metastore.engine.SnapshotFile;
import io.metastore.engine.delta.VersionEncoder;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Creates the next state from the current one in one write epoch. Confined to the writer. */
final class StateEditor {
    /**
     * Memory overhead of a row: two array headers with padding, and two slots in a leaf that is two
     * thirds full.
     */
    static final int ROW_OVERHEAD_BYTES = 52;

    private final TreeEditor[] trees;
    private final Slabs slabs;
    private final VersionEditor versions;

    private byte @Nullable [] lastValue;
    private @Nullable Object lastStored;
    private long appliedIndex;
    private long appliedTerm;
    private long sizeBytes;
    private long twinBytes;
    private long removedBytes;
    private long fileBytes;

    StateEditor(State base, VersionEncoder encoder, long epoch) {
        this.versions = new VersionEditor(base, encoder, epoch);
        this.trees = new TreeEditor[base.roots().size()];
        Arrays.setAll(trees, i -> new TreeEditor(base.roots().get(i), epoch));
        this.slabs = base.slabs();
        this.appliedIndex = base.appliedIndex();
        this.appliedTerm = base.appliedTerm();
        this.sizeBytes = base.sizeBytes();
        this.twinBytes = base.twinBytes();
        this.removedBytes = base.removedBytes();
        this.fileBytes = base.fileBytes();
    }

    VersionEditor versions() {
        return versions;
    }

    TreeNode root(Keyspace keyspace) {
        return trees[keyspace.id()].root();
    }

    void put(Keyspace keyspace, byte[] key, byte[] value) {
        putStored(keyspace, key, store(keyspace, value));
    }

    /** Returns what a leaf holds for a value. The same array twice in a row is stored once. */
    @SuppressWarnings("ReferenceEquality")
    Object store(Keyspace keyspace, byte[] value) {
        if (keyspace.role() != Keyspace.LATEST && keyspace.role() != Keyspace.HISTORY) {
            return value;
        }
        if (lastStored == null || value != lastValue) {
            lastStored = versions.store(value);
            lastValue = value;
        }
        return lastStored;
    }

    void putStored(Keyspace keyspace, byte[] key, Object stored) {
        Object replaced = trees[keyspace.id()].put(key, stored);
        forget(keyspace, key, replaced);
        count(keyspace, rowBytes(keyspace, key, stored));
        fileBytes += bytesInFile(key, stored);
        versions.changed(keyspace, key, replaced, stored);
    }

    void delete(Keyspace keyspace, byte[] key) {
        Object removed = trees[keyspace.id()].remove(key);
        forget(keyspace, key, removed);
        versions.changed(keyspace, key, removed, null);
    }

    private void count(Keyspace keyspace, long moreBytes) {
        sizeBytes += moreBytes;
        twinBytes += keyspace.isTwin() ? moreBytes : 0;
    }

    private void forget(Keyspace keyspace, byte[] key, @Nullable Object stored) {
        if (stored != null) {
            long bytes = rowBytes(keyspace, key, stored);
            count(keyspace, -bytes);
            fileBytes -= bytesInFile(key, stored);
            boolean countedBySlabs =
                    stored instanceof Version version && !(version.form instanceof byte[]);
            removedBytes += countedBySlabs ? key.length + ROW_OVERHEAD_BYTES : bytes;
        }
    }

    void applied(long index, long term) {
        if (index < appliedIndex || term < appliedTerm) {
            throw new IllegalArgumentException(
                    "applied index and term must not go down from %d/%d to %d/%d"
                            .formatted(appliedIndex, appliedTerm, index, term));
        }
        appliedIndex = index;
        appliedTerm = term;
    }

    /** Returns the new state and ends the epoch. */
    State finish() {
        Savings savings = versions.finish();
        var roots = new TreeNode[trees.length];
        Arrays.setAll(roots, i -> trees[i].root());
        return new State(
                List.of(roots),
                appliedIndex,
                appliedTerm,
                sizeBytes,
                twinBytes,
                removedBytes,
                fileBytes,
                savings,
                slabs);
    }

    /** The size of a row. The values of LATEST count as part of their HISTORY rows. */
    static long rowBytes(Keyspace keyspace, byte[] key, Object stored) {
        return sizeOf(keyspace, key, Version.length(stored));
    }

    static long sizeOf(Keyspace keyspace, byte[] key, int valueBytes) {
        int counted = keyspace.role() == Keyspace.LATEST ? 0 : valueBytes;
        return (long) key.length + counted + ROW_OVERHEAD_BYTES;
    }

    /** A snapshot file has the values of LATEST a second time. */
    private static long bytesInFile(byte[] key, Object stored) {
        return (long) key.length + Version.length(stored) + SnapshotFile.ROW_HEADER_BYTES;
    }
}
