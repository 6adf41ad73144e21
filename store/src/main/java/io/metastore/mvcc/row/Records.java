package io.metastore.mvcc.row;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedInputStream;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Cursor;
import io.metastore.engine.EngineException;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Outline;
import io.metastore.engine.View;
import java.io.IOException;
import java.nio.ByteBuffer;

/** Decodes the records in the rows of HISTORY and LATEST. */
public final class Records {
    private static final byte KEY_TAG = 0x0A;

    private Records() {}

    /**
     * Decodes the record in {@code row}. Its key and value refer to the row instead of copying it.
     *
     * @throws EngineException if the bytes are not a record
     */
    public static KeyValue parse(byte[] row) {
        return parse(UnsafeByteOperations.unsafeWrap(row));
    }

    /** Like {@link #parse(byte[])}. It leaves the position of the buffer as it is. */
    public static KeyValue parse(ByteBuffer row) {
        return parse(UnsafeByteOperations.unsafeWrap(row));
    }

    /** The key in the current row of a scan of HISTORY. It is valid until the cursor moves. */
    public static ByteString key(Cursor row) {
        Outline outline = row.outline();
        return outline != null ? outline.userKey() : key(row.borrowValue());
    }

    /** Only the key of a record, which refers to the row. */
    public static ByteString key(ByteBuffer row) {
        int at = row.position();
        // The key is the first field, and a length below 128 takes one byte.
        int length =
                row.hasArray() && row.remaining() > 2 && row.get(at) == KEY_TAG
                        ? row.get(at + 1)
                        : -1;
        return length >= 0 && length + 2 <= row.remaining()
                ? UnsafeByteOperations.unsafeWrap(row.array(), row.arrayOffset() + at + 2, length)
                : parse(row).getKey();
    }

    private static KeyValue parse(ByteString row) {
        CodedInputStream input = row.newCodedInput();
        input.enableAliasing(true);
        try {
            return KeyValue.parseFrom(input);
        } catch (IOException e) {
            throw new EngineException("record of " + row.size() + " bytes is damaged", e);
        }
    }

    /** Reads the record at a revision that was found in INDEX. */
    public static KeyValue at(View view, long main, long sub, ChangeKind kind) {
        byte[] row = view.get(Keyspace.HISTORY, HistoryKey.of(main, sub, kind));
        if (row == null) {
            throw new EngineException("no history row for revision " + main + "_" + sub);
        }
        return parse(row);
    }
}
