package io.metastore.mvcc.row;

import io.metastore.engine.EngineException;
import java.util.Arrays;

/** Whether a change wrote or deleted its key. This is also the value of its INDEX row. */
public enum ChangeKind {
    PUT((byte) 'p'),
    TOMBSTONE((byte) 't');

    /** Shared by all rows: the engine treats values as immutable. */
    private final byte[] row;

    ChangeKind(byte code) {
        row = new byte[] {code};
    }

    public byte[] row() {
        return row;
    }

    public static boolean isRow(byte[] row) {
        return Arrays.stream(values()).anyMatch(kind -> Arrays.equals(kind.row, row));
    }

    public static ChangeKind ofRow(byte[] row) {
        for (ChangeKind kind : values()) {
            if (row.length == 1 && row[0] == kind.row[0]) {
                return kind;
            }
        }
        throw new EngineException(
                "unknown kind of change in an index row of " + row.length + " bytes");
    }
}
