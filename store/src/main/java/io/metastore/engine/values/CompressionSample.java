package io.metastore.engine.values;

import io.metastore.engine.delta.SuccessorEncoder;
import java.nio.ByteBuffer;

/**
 * Estimates how much smaller records become in the rows of a database. That compresses neighbours
 * together, so small records that resemble each other shrink far more than each would alone. This
 * does the same with a few blocks. One thread.
 */
final class CompressionSample {
    /** RocksDB ends a block of the history at nine tenths of 16 KiB. */
    private static final int BLOCK_BYTES_MIN = 14_746;

    /** LZ4 looks no farther back. */
    private static final int BLOCK_BYTES_MAX = 64 << 10;

    private static final int SKIPPED_BLOCKS = 31;
    private static final double WEIGHT = 1.0 / 4;

    /** RocksDB stores a block as it is unless it shrinks to this share. */
    private static final double COMPRESSED_SHARE_MAX = 7.0 / 8;

    private final SuccessorEncoder encoder;
    private final ByteBuffer block = ByteBuffer.allocate(BLOCK_BYTES_MAX);
    private long skipBytes;

    /** 0 until the first block is complete. */
    private double share;

    CompressionSample(SuccessorEncoder encoder) {
        this.encoder = encoder;
    }

    /** Takes each record, in the order of their rows. */
    void add(byte[] record) {
        if (skipBytes > 0) {
            skipBytes -= record.length;
            return;
        }
        block.put(record, 0, Math.min(record.length, block.remaining()));
        if (block.position() >= BLOCK_BYTES_MIN) {
            int bytes = block.position();
            ByteBuffer compressed =
                    encoder.compress(block.flip(), (int) (bytes * COMPRESSED_SHARE_MAX));
            double found = compressed == null ? 1 : (double) compressed.limit() / bytes;
            share = isKnown() ? share + WEIGHT * (found - share) : found;
            skipBytes = (long) SKIPPED_BLOCKS * bytes;
            block.clear();
        }
    }

    boolean isKnown() {
        return share > 0;
    }

    boolean shrinks() {
        return share <= COMPRESSED_SHARE_MAX;
    }

    int compressedBytes(byte[] record) {
        return (int) (share * record.length);
    }
}
