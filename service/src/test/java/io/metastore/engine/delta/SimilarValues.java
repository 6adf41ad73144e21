package io.metastore.engine.delta;

import static java.nio.charset.StandardCharsets.US_ASCII;

import com.google.common.primitives.Bytes;
import java.util.Arrays;
import java.util.Random;

/** Values that resemble each other, as the versions of an object do. */
public final class SimilarValues {
    private SimilarValues() {}

    /** Fields whose names repeat. */
    public static byte[] document(Random random, int bytes) {
        var text = new StringBuilder();
        while (text.length() < bytes) {
            text.append("\"example.com/field-").append(random.nextInt(9)).append("\":");
            text.append(random.nextInt(100_000)).append(',');
        }
        return text.substring(0, bytes).getBytes(US_ASCII);
    }

    public static byte[] noise(Random random, int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return value;
    }

    /** Replaces, inserts, removes or moves one part. */
    public static byte[] edited(Random random, byte[] value) {
        int from = random.nextInt(value.length + 1);
        int to = Math.min(value.length, from + random.nextInt(60));
        byte[] head = Arrays.copyOf(value, from);
        byte[] tail = Arrays.copyOfRange(value, to, value.length);
        return switch (random.nextInt(3)) {
            case 0 -> Bytes.concat(head, noise(random, to - from), tail);
            case 1 -> Bytes.concat(head, document(random, random.nextInt(60)), tail);
            default -> Bytes.concat(tail, Arrays.copyOfRange(value, from, to), head);
        };
    }
}
