package io.metastore.mvcc.row;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import java.util.Arrays;

/**
 * The rows of META that belong to this package. Their values are numbers of 8 bytes:
 *
 * <ul>
 *   <li>{@code revision}: the current revision; 1 if absent.
 *   <li>{@code compact}: the compact revision as reads see it; -1 if absent.
 *   <li>{@code compact-before}: the previous compact revision; absent if unknown.
 *   <li>{@code writes}: see {@link io.metastore.mvcc.hash.RunningHash}; absent below its level.
 *   <li>{@code compact-writes}: what {@code writes} was when {@code compact} was set.
 *   <li>{@code compacted}: the compact revision whose superseded versions have all been removed; -1
 *       if absent.
 *   <li>{@code compacting}: the progress of the current compaction: its target, and main and sub
 *       revision of the next row; absent if there is none. See {@code Compactor}.
 * </ul>
 */
public final class MetaRows {
    public static final long FIRST_REVISION = 1;
    public static final long NEVER_COMPACTED = -1;

    public static final byte[] REVISION = "revision".getBytes(US_ASCII);
    public static final byte[] COMPACT = "compact".getBytes(US_ASCII);
    public static final byte[] COMPACT_BEFORE = "compact-before".getBytes(US_ASCII);
    public static final byte[] WRITES = "writes".getBytes(US_ASCII);
    public static final byte[] COMPACT_WRITES = "compact-writes".getBytes(US_ASCII);
    public static final byte[] COMPACTED = "compacted".getBytes(US_ASCII);
    public static final byte[] COMPACTING = "compacting".getBytes(US_ASCII);

    private MetaRows() {}

    public static long revision(View view) {
        return number(view, REVISION, FIRST_REVISION);
    }

    public static long compact(View view) {
        return number(view, COMPACT, NEVER_COMPACTED);
    }

    /** The previous compact revision; -1 if there is none. */
    public static long compactBefore(View view) {
        return number(view, COMPACT_BEFORE, NEVER_COMPACTED);
    }

    public static long compacted(View view) {
        return number(view, COMPACTED, NEVER_COMPACTED);
    }

    /** Whether the row stores the progress of compaction, which differs between members. */
    public static boolean isProgress(byte[] key) {
        return Arrays.equals(key, COMPACTED) || Arrays.equals(key, COMPACTING);
    }

    public static void put(WriteBatch batch, byte[] name, long number) {
        batch.put(Keyspace.META, name, BigEndian.of(number));
    }

    public static long number(View view, byte[] name, long absent) {
        byte[] row = view.get(Keyspace.META, name);
        return row == null ? absent : BigEndian.get(row, 0);
    }
}
