package io.metastore.cli.bench.load;

import com.google.protobuf.ByteString;
import java.nio.charset.StandardCharsets;

/**
 * The keys of a load. Each consists of a prefix and a number with leading zeros.
 *
 * @param size number of digits after the prefix
 * @param count number of keys
 */
public record Keys(String prefix, int size, long count) {
    /** Appending this to a key gives the next possible key. */
    private static final ByteString LEAST = ByteString.copyFrom(new byte[1]);

    private static final int RADIX = 10;

    public Keys {
        if (!fits(size, count)) {
            throw new IllegalArgumentException(count + " keys need more than " + size + " digits");
        }
    }

    /** Whether the number of digits is sufficient for the number of keys. */
    public static boolean fits(int size, long count) {
        return digits(count) <= size;
    }

    /** The number of digits needed for a number of keys. */
    public static int digits(long count) {
        return Long.toString(count - 1).length();
    }

    /** Key number n, starting with 0. Wraps around at the number of keys. */
    ByteString key(long number) {
        byte[] start = prefix.getBytes(StandardCharsets.UTF_8);
        var key = new byte[start.length + size];
        System.arraycopy(start, 0, key, 0, start.length);
        long rest = number % count;
        for (int at = key.length - 1; at >= start.length; at--) {
            key[at] = (byte) ('0' + rest % RADIX);
            rest /= RADIX;
        }
        return ByteString.copyFrom(key);
    }

    /** The end of a range that includes key number n. */
    ByteString endOf(long number) {
        return key(number).concat(LEAST);
    }
}
