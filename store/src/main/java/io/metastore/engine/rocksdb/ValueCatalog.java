package io.metastore.engine.rocksdb;

import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.TenantRows;
import io.metastore.engine.values.Pointer;
import io.metastore.engine.values.ValueFile;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collections;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;
import org.rocksdb.ColumnFamilyHandle;
import org.rocksdb.RocksDBException;
import org.rocksdb.WriteBatch;

/**
 * The value files that a state needs, and their {@link Run}s. Those runs of a tenant that have
 * pointers never overlap. Each commit stores the runs that have changed, in the family of the
 * {@link CommitMetadata}. For the holder of the writer lock; any thread may ask for the sums.
 */
final class ValueCatalog {
    /** A run is counted again when it may have lost this fraction. */
    private static final int LOST_FRACTION = 16;

    private static final NavigableMap<byte[], Run> NO_RUNS =
            Collections.unmodifiableNavigableMap(new TreeMap<>(Arrays::compareUnsigned));

    /** What a file has, and what its pointers count. */
    record FileUse(int file, ValueFile.Content content, long countedBytes) {}

    /** By file, and then by tenant. */
    private final Map<Integer, Map<Integer, Run>> files = new TreeMap<>();

    /** Those with pointers: by tenant, and then by their first key. */
    private final Map<Integer, NavigableMap<byte[], Run>> ordered = new HashMap<>();

    private final Set<Run> withDeletions = new LinkedHashSet<>();
    private final Set<Run> changed = new LinkedHashSet<>();
    private final List<Run> removed = new ArrayList<>();
    private long allBytes;
    private long defaultBytes;
    private volatile long countedBytes;
    private volatile long countedBytesOfDefault;

    /** Reads the newest commit. Call it before anything else. */
    void load(Database database) {
        byte[] end = Run.PREFIX.clone();
        end[end.length - 1]++;
        var all = new Bounds(Run.PREFIX, end, Direction.FORWARD);
        try (Cursor rows =
                DatabaseCursor.open(database, database.ownFamily(), null, all, () -> {})) {
            while (rows.next()) {
                Run run = Run.of(rows.key(), rows.value());
                files.computeIfAbsent(run.file, any -> new HashMap<>()).put(run.tenant, run);
                sum(run, 1);
                if (run.countedBytes > 0) {
                    order(run);
                }
                if (run.deletions > 0) {
                    withDeletions.add(run);
                }
            }
        }
    }

    /** Whether a row lies above all runs of its tenant, so that it may be a pointer. */
    boolean isAboveRuns(int tenant, byte[] key) {
        var highest = ordered.getOrDefault(tenant, NO_RUNS).lastEntry();
        return highest == null || Arrays.compareUnsigned(key, highest.getValue().last) > 0;
    }

    /** Notes a pointer {@linkplain #isAboveRuns above all runs}. */
    void added(int tenant, byte[] key, Pointer pointer, ValueFile.Content content) {
        Run run =
                files.computeIfAbsent(pointer.file(), any -> new HashMap<>())
                        .computeIfAbsent(tenant, any -> new Run(pointer.file(), tenant));
        if (run.countedBytes == 0) {
            run.first = key;
            order(run);
        }
        sum(run, -1);
        run.last = key;
        run.content = content;
        run.countedBytes += pointer.countedBytes();
        run.largestBytes = Math.max(run.largestBytes, pointer.countedBytes());
        sum(run, 1);
        changed.add(run);
    }

    /** Notes that a row will be deleted or replaced. If that is not committed, no harm is done. */
    void removing(int tenant, byte[] key) {
        removing(tenant, key, 0);
    }

    /**
     * @param movedBytes what the row has counted, if its record takes its place
     */
    void removing(int tenant, byte[] key, int movedBytes) {
        Run run = runAt(tenant, key);
        if (run != null) {
            sum(run, -1);
            run.deletions++;
            run.movedBytes += movedBytes;
            sum(run, 1);
            withDeletions.add(run);
            changed.add(run);
        }
    }

    /** The run whose range has a row. */
    @Nullable Run runAt(int tenant, byte[] key) {
        var below = ordered.getOrDefault(tenant, NO_RUNS).floorEntry(key);
        return below != null && Arrays.compareUnsigned(key, below.getValue().last) <= 0
                ? below.getValue()
                : null;
    }

    /**
     * The runs that should be counted.
     *
     * @param all also those that cannot have lost much
     */
    List<Run> due(boolean all) {
        return withDeletions.stream()
                .filter(
                        run ->
                                all
                                        || run.deletions * run.largestBytes * LOST_FRACTION
                                                >= run.countedBytes)
                .toList();
    }

    /** The runs of a file that have pointers. */
    List<Run> runsOf(int file) {
        return files.getOrDefault(file, Map.of()).values().stream()
                .filter(run -> run.countedBytes > 0)
                .toList();
    }

    /**
     * Takes the result of a count, during which commits have gone on. A file without pointers
     * leaves the catalog.
     *
     * @param lostBytes by how much the count was below the run's sum when it began
     * @param deletions those of the run when it began
     * @return whether the file has left
     */
    boolean counted(Run run, long lostBytes, long deletions) {
        sum(run, -1);
        run.countedBytes -= lostBytes;
        run.movedBytes = 0;
        run.deletions = run.countedBytes == 0 ? 0 : run.deletions - deletions;
        sum(run, 1);
        changed.add(run);
        if (run.deletions == 0) {
            withDeletions.remove(run);
        }
        if (run.countedBytes > 0) {
            return false;
        }
        NavigableMap<byte[], Run> ofTenant = Objects.requireNonNull(ordered.get(run.tenant));
        ofTenant.remove(run.first);
        if (ofTenant.isEmpty()) {
            ordered.remove(run.tenant);
        }
        if (!runsOf(run.file).isEmpty()) {
            return false;
        }
        for (Run empty : Objects.requireNonNull(files.remove(run.file)).values()) {
            changed.remove(empty);
            removed.add(empty);
        }
        return true;
    }

    /** Adds its changes to a commit. */
    void write(WriteBatch commit, ColumnFamilyHandle family) throws RocksDBException {
        for (Run run : changed) {
            commit.put(family, run.key(), run.row());
        }
        for (Run run : removed) {
            commit.delete(family, run.key());
        }
        changed.clear();
        removed.clear();
    }

    /** The oldest file first. */
    List<FileUse> files() {
        List<FileUse> all = new ArrayList<>();
        files.forEach(
                (file, runs) -> {
                    var longest = new ValueFile.Content(0, 0);
                    long counted = 0;
                    for (Run run : runs.values()) {
                        longest = run.content.bytes() > longest.bytes() ? run.content : longest;
                        counted += run.countedBytes;
                    }
                    all.add(new FileUse(file, longest, counted));
                });
        return all;
    }

    /** Deletions that are too few for a count are taken for the largest records of their runs. */
    long countedBytes() {
        return countedBytes;
    }

    long countedBytesOfDefault() {
        return countedBytesOfDefault;
    }

    private void order(Run run) {
        ordered.computeIfAbsent(run.tenant, any -> new TreeMap<>(Arrays::compareUnsigned))
                .put(run.first, run);
    }

    /** Takes a run out of the sums before it changes, or adds it and publishes them. */
    private void sum(Run run, int sign) {
        long lostBytes =
                Math.min(run.deletions * run.largestBytes, run.countedBytes / LOST_FRACTION);
        long bytes = sign * Math.max(0, run.countedBytes - Math.max(lostBytes, run.movedBytes));
        allBytes += bytes;
        defaultBytes += run.tenant == TenantRows.DEFAULT ? bytes : 0;
        if (sign > 0) {
            countedBytes = allBytes;
            countedBytesOfDefault = defaultBytes;
        }
    }
}
