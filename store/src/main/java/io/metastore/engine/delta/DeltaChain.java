package io.metastore.engine.delta;

import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * {@link Delta}s that each have the result of the one before as their base. Each follows its length
 * in four bytes. Value files contain this format, so it may only change with a level.
 */
public final class DeltaChain {
    private DeltaChain() {}

    /** Returns a chain with one more delta. */
    public static byte[] append(byte[] chain, ByteBuffer delta) {
        return ByteBuffer.allocate(chain.length + Integer.BYTES + delta.limit())
                .put(chain)
                .putInt(delta.limit())
                .put(delta.duplicate().position(0))
                .array();
    }

    /**
     * Returns the value of the last delta, and leaves it to the caller to compare its checksum.
     *
     * @throws DamagedDeltaException if a delta is damaged, or does not fit its base
     */
    public static byte[] apply(byte[] chain, byte[] base) {
        Scratch[] between = {new Scratch(), new Scratch()};
        var deltas = ByteBuffer.wrap(chain);
        var value = ByteBuffer.wrap(base);
        byte[] target = base;
        for (int step = 0; deltas.hasRemaining(); step++) {
            int length = deltas.remaining() < Integer.BYTES ? -1 : deltas.getInt();
            if (length < 0 || length > deltas.remaining()) {
                throw new DamagedDeltaException("has a wrong length");
            }
            int start = deltas.position();
            deltas.position(start + length);
            var delta = ByteBuffer.wrap(Arrays.copyOfRange(chain, start, start + length));
            Delta.verify(delta);
            int bytes = Delta.valueBytes(delta);
            target = deltas.hasRemaining() ? between[step % 2].atLeast(bytes) : new byte[bytes];
            value = Delta.apply(delta, value, target);
        }
        return target;
    }
}
