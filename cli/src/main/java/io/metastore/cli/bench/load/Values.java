package io.metastore.cli.bench.load;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import java.nio.ByteBuffer;
import java.util.SplittableRandom;

/** Random, incompressible values. They are slices of a single block, so creating them is cheap. */
public final class Values {
    /** Large enough that compression algorithms do not notice overlapping slices. */
    private static final int SPARE_BYTES = 1 << 24;

    private final int size;
    private final byte[] block;

    public Values(int size, long seed) {
        this.size = size;
        this.block = new byte[size + SPARE_BYTES];
        new SplittableRandom(seed).nextBytes(block);
    }

    ByteString next(SplittableRandom random) {
        return UnsafeByteOperations.unsafeWrap(block, random.nextInt(SPARE_BYTES), size);
    }

    /** Returns a value that starts with two numbers. */
    ByteString next(SplittableRandom random, long first, long second) {
        var value = new byte[size];
        System.arraycopy(block, random.nextInt(SPARE_BYTES), value, 0, size);
        ByteBuffer.wrap(value).putLong(first).putLong(second);
        return UnsafeByteOperations.unsafeWrap(value);
    }
}
