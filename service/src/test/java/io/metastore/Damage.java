package io.metastore;

import java.io.ByteArrayOutputStream;
import java.util.Arrays;
import java.util.Random;
import org.junit.jupiter.api.TestInfo;

/** Damages valid input at random, as hostile clients and broken disks do. */
public final class Damage {
    private static final int ROUNDS = 300;
    private static final int CHANGES_MAX = 4;
    private static final int PIECE_BYTES_MAX = 64;

    /** What a check of sizes is most likely to forget. */
    private static final byte[] EXTREMES = {0, 1, 0x7F, (byte) 0x80, (byte) 0xFF};

    private Damage() {}

    public static Seeds seeds(TestInfo test) {
        return Seeds.of(test, ROUNDS);
    }

    public static byte[] to(byte[] valid, Random random) {
        byte[] damaged = valid.clone();
        for (int change = random.nextInt(CHANGES_MAX);
                change >= 0 && damaged.length > 0;
                change--) {
            damaged = changed(damaged, random);
        }
        return damaged;
    }

    private static byte[] changed(byte[] bytes, Random random) {
        int at = random.nextInt(bytes.length);
        int end = Math.min(bytes.length, at + 1 + random.nextInt(PIECE_BYTES_MAX));
        switch (random.nextInt(6)) {
            case 0 -> bytes[at] = (byte) random.nextInt();
            case 1 -> bytes[at] = EXTREMES[random.nextInt(EXTREMES.length)];
            case 2 -> Arrays.fill(bytes, at, end, EXTREMES[random.nextInt(EXTREMES.length)]);
            case 3 -> {
                return Arrays.copyOf(bytes, at);
            }
            case 4 -> {
                return joined(bytes, at, end, end);
            }
            default -> {
                return joined(bytes, end, at, bytes.length);
            }
        }
        return bytes;
    }

    /**
     * The bytes before the first position, and those from the second one on; at most twice as many.
     */
    private static byte[] joined(byte[] bytes, int before, int from, int alsoFrom) {
        var all = new ByteArrayOutputStream();
        all.write(bytes, 0, before);
        all.write(bytes, from, bytes.length - from);
        all.write(bytes, alsoFrom, bytes.length - alsoFrom);
        return all.toByteArray();
    }
}
