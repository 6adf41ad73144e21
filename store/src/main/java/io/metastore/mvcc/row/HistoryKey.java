package io.metastore.mvcc.row;

import java.util.HexFormat;

/** Keys of HISTORY rows: main revision, {@code '_'}, sub revision, {@code 't'} on a tombstone. */
public final class HistoryKey {
    private static final int SUB_OFFSET = Long.BYTES + 1;
    private static final int LENGTH = SUB_OFFSET + Long.BYTES;

    private HistoryKey() {}

    public static byte[] of(long main, long sub, ChangeKind kind) {
        boolean tombstone = kind == ChangeKind.TOMBSTONE;
        byte[] key = new byte[tombstone ? LENGTH + 1 : LENGTH];
        BigEndian.put(key, 0, main);
        key[Long.BYTES] = '_';
        BigEndian.put(key, SUB_OFFSET, sub);
        if (tombstone) {
            key[LENGTH] = 't';
        }
        return key;
    }

    /** The smallest possible key of a row at {@code revision}. */
    public static byte[] startOf(Revision revision) {
        return of(revision.main(), revision.sub(), ChangeKind.PUT);
    }

    /** Throws {@link IllegalArgumentException} unless the bytes are a key of HISTORY. */
    public static void check(byte[] key) {
        if (!isValid(key)) {
            throw new IllegalArgumentException(
                    "not a history key: " + HexFormat.of().formatHex(key));
        }
    }

    public static Revision revision(byte[] key) {
        return new Revision(main(key), BigEndian.get(key, SUB_OFFSET));
    }

    public static long main(byte[] key) {
        return BigEndian.get(key, 0);
    }

    /** Whether the bytes are a well-formed key of HISTORY. */
    public static boolean isValid(byte[] key) {
        boolean length = key.length == LENGTH || (key.length == LENGTH + 1 && key[LENGTH] == 't');
        return length
                && key[Long.BYTES] == '_'
                && main(key) >= 0
                && BigEndian.get(key, SUB_OFFSET) >= 0;
    }

    public static ChangeKind kind(byte[] key) {
        return key.length > LENGTH ? ChangeKind.TOMBSTONE : ChangeKind.PUT;
    }
}
