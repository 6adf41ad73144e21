package io.metastore.engine.delta;

import java.nio.ByteBuffer;
import java.util.Arrays;

/** Tells from a few runs of a value's bytes whether an attempt to encode it can pay. One thread. */
final class ValueSample {
    private static final int SAMPLE_RUNS = 8;
    private static final int RUN_BYTES = 32;

    /** A sample of random bytes has about 162 different ones, and one of text has at most 100. */
    private static final int RANDOM_BYTES_MIN = 136;

    /** Longer than most names of fields, which unrelated values have in common too. */
    private static final int WINDOW_BYTES = 3 * Long.BYTES;

    private static final int SLOT_BITS = 11;
    private static final long HASH_FACTOR = 0x9E37_79B9_7F4A_7C15L;

    /** For each hash, the offset of a window in a run; 0 for none. */
    private final int[] windows = new int[1 << SLOT_BITS];

    /** Whether the other record has a part of the sample. A short value is always worth a try. */
    boolean resembles(ByteBuffer record, RecordHead head, ByteBuffer other, RecordHead otherHead) {
        return isShort(record, head)
                || sharesRun(record, head, other, otherHead.valueOffset() - head.valueOffset())
                || sharesRun(record, head, other, other.limit() - record.limit())
                || (!looksRandom(record, head) && sharesMovedRun(record, head, other));
    }

    private static boolean isShort(ByteBuffer record, RecordHead head) {
        return record.limit() - head.valueOffset() < SAMPLE_RUNS * RUN_BYTES;
    }

    /** A window begins at each byte of a run, so the search can step by the length of a run. */
    private boolean sharesMovedRun(ByteBuffer record, RecordHead head, ByteBuffer other) {
        Arrays.fill(windows, 0);
        for (int run = 0; run < SAMPLE_RUNS; run++) {
            int start = runOffset(record, head, run);
            for (int at = start; at < start + RUN_BYTES; at++) {
                windows[slot(hash(record, at))] = at;
            }
        }
        for (int at = 0; at + WINDOW_BYTES <= other.limit(); at += RUN_BYTES) {
            long hash = hash(other, at);
            int window = windows[slot(hash)];
            if (window != 0
                    && hash(record, window) == hash
                    && record.getLong(window + Long.BYTES) == other.getLong(at + Long.BYTES)) {
                return true;
            }
        }
        return false;
    }

    /** Of the first and the last of a window's three words. */
    private static long hash(ByteBuffer bytes, int at) {
        return (bytes.getLong(at) * HASH_FACTOR + bytes.getLong(at + 2 * Long.BYTES)) * HASH_FACTOR;
    }

    private static int slot(long hash) {
        return (int) (hash >>> (Long.SIZE - SLOT_BITS));
    }

    /** Encrypted and compressed values do. */
    static boolean looksRandom(ByteBuffer record, RecordHead head) {
        if (isShort(record, head)) {
            return false;
        }
        byte[] seen = new byte[256];
        int different = 0;
        for (int run = 0; run < SAMPLE_RUNS; run++) {
            int start = runOffset(record, head, run);
            for (int at = start; at < start + RUN_BYTES; at++) {
                int one = record.get(at) & 0xFF;
                different += 1 - seen[one];
                seen[one] = 1;
            }
        }
        return different >= RANDOM_BYTES_MIN;
    }

    /** Whether the other record has the beginning of a sampled run, so many bytes later. */
    private static boolean sharesRun(
            ByteBuffer record, RecordHead head, ByteBuffer other, int shift) {
        for (int run = 0; run < SAMPLE_RUNS; run++) {
            int at = runOffset(record, head, run);
            if (at + shift >= 0
                    && at + shift + Long.BYTES <= other.limit()
                    && record.getLong(at) == other.getLong(at + shift)) {
                return true;
            }
        }
        return false;
    }

    /** The runs avoid both ends, where even encrypted values have the name of their key. */
    private static int runOffset(ByteBuffer record, RecordHead head, int run) {
        int range = record.limit() - head.valueOffset() - RUN_BYTES - WINDOW_BYTES;
        return head.valueOffset() + range * (run + 1) / (SAMPLE_RUNS + 1);
    }
}
