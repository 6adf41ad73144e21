package io.metastore.engine.values;

import com.google.protobuf.ByteString;
import io.metastore.engine.Outline;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * What a row has in place of a record that is in a value file. As bytes, it is a mark, these
 * numbers in four bytes each and the flag in one, the checksum, and the user's key. No record
 * begins like the mark, because protobuf has no field 0.
 *
 * @param whole the record, or an earlier version of it
 * @param compressed whether that is a {@link io.metastore.engine.delta.Delta} without a base
 * @param deltas the deltas that lead from that version to the record, each behind its length
 * @param countedBytes what the record counts for a quota, besides this row; at least 1
 */
public record Pointer(
        int file,
        Extent whole,
        boolean compressed,
        Extent deltas,
        int recordBytes,
        int countedBytes,
        Outline outline) {
    private static final int MARK = 'v' << 16 | 'a' << 8 | 'l';

    /** The size of a row without the key. */
    static final int HEAD_BYTES = 9 * Integer.BYTES + 1;

    /** A part of a file. */
    public record Extent(int offset, int bytes) {
        static final Extent NONE = new Extent(0, 0);
    }

    /** Returns null if the row is a record. It leaves the position of the buffer as it is. */
    public static @Nullable Pointer of(ByteBuffer row) {
        if (row.remaining() < HEAD_BYTES || row.getInt(row.position()) != MARK) {
            return null;
        }
        ByteBuffer fields = row.slice().position(Integer.BYTES);
        int file = fields.getInt();
        var whole = new Extent(fields.getInt(), fields.getInt());
        boolean compressed = fields.get() != 0;
        var deltas = new Extent(fields.getInt(), fields.getInt());
        int recordBytes = fields.getInt();
        int countedBytes = fields.getInt();
        int checksum = fields.getInt();
        var outline = new Outline(ByteString.copyFrom(fields), checksum);
        return new Pointer(file, whole, compressed, deltas, recordBytes, countedBytes, outline);
    }

    public byte[] toRow() {
        ByteBuffer row =
                ByteBuffer.allocate(HEAD_BYTES + outline.userKey().size())
                        .putInt(MARK)
                        .putInt(file)
                        .putInt(whole.offset)
                        .putInt(whole.bytes)
                        .put((byte) (compressed ? 1 : 0))
                        .putInt(deltas.offset)
                        .putInt(deltas.bytes)
                        .putInt(recordBytes)
                        .putInt(countedBytes)
                        .putInt(outline.checksum());
        outline.userKey().copyTo(row);
        return row.array();
    }
}
