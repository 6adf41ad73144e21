package io.metastore.engine.delta;

import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Encodes a new version against the one before, or compresses it, for files that are only appended
 * to. {@link VersionEncoder} does the opposite, in memory. One thread.
 */
public final class SuccessorEncoder {
    /** The encoder keeps arrays as large as its largest record. */
    private static final int RECORD_BYTES_MAX = 256 << 10;

    /** With it, text and objects shrink about as much as in RocksDB, or up to a tenth more. */
    private static final int FIRST_STEP_BYTES = 2;

    private final CheckedEncoder encoder = new CheckedEncoder(new DeltaEncoder(FIRST_STEP_BYTES));
    private final ValueSample sample = new ValueSample();

    /** Encrypted and compressed values do. */
    public static boolean looksRandom(ByteBuffer record, RecordHead head) {
        return ValueSample.looksRandom(record, head);
    }

    /** Whether an attempt to encode the record can pay. It reads only a few bytes of both. */
    public boolean resembles(ByteBuffer record, RecordHead head, ByteBuffer previous) {
        return Math.max(record.limit(), previous.limit()) <= RECORD_BYTES_MAX
                && sample.resembles(record, head, previous, RecordHead.of(previous));
    }

    /** Returns a {@link Delta} that is valid until the next call; null if it would be too large. */
    public @Nullable ByteBuffer encode(ByteBuffer record, ByteBuffer previous, int bytesMax) {
        return bytesMax <= Delta.HEADER_BYTES ? null : encoder.encode(record, previous, bytesMax);
    }

    /** The same without a base. */
    public @Nullable ByteBuffer compress(ByteBuffer record, int bytesMax) {
        return bytesMax <= Delta.HEADER_BYTES || record.limit() > RECORD_BYTES_MAX
                ? null
                : encoder.encode(record, null, bytesMax);
    }
}
