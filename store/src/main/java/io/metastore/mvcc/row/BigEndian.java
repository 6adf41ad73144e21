package io.metastore.mvcc.row;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteOrder;

/** Encodes numbers as eight bytes, most significant first, so that rows sort by number. */
public final class BigEndian {
    private static final VarHandle LONGS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.BIG_ENDIAN);

    private BigEndian() {}

    public static void put(byte[] target, int offset, long number) {
        LONGS.set(target, offset, number);
    }

    public static long get(byte[] source, int offset) {
        return (long) LONGS.get(source, offset);
    }

    public static byte[] of(long number) {
        byte[] bytes = new byte[Long.BYTES];
        put(bytes, 0, number);
        return bytes;
    }
}
