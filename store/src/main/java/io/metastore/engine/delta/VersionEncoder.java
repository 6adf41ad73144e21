package io.metastore.engine.delta;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Decides how a superseded version is stored, and encodes it. One thread.
 *
 * <p>A full store must still fit into its quota after a restore, on a standby or on a new member.
 * So the result depends only on the version and its successor, and never on what was encoded
 * before. For the same reason, a later release must not make any result larger.
 */
public final class VersionEncoder {
    /** Each version with a multiple of this number stays whole, which ends a chain of deltas. */
    public static final int CHAIN_VERSIONS_MAX = 32;

    /** A smaller record is neither encoded nor used as a base. */
    public static final int RECORD_BYTES_MIN = 256;

    /** A smaller record repeats too little of itself. */
    private static final int COMPRESSED_BYTES_MIN = 2048;

    /** The objects that an encoded version needs in memory. */
    private static final int OVERHEAD_BYTES = 96;

    /** A backup has whole values. It is at most so many times as large as what a quota counts. */
    private static final int EXPANSION_MAX = 64;

    /** An encoded version. The buffer fills its array. */
    public record Encoded(ByteString key, ByteBuffer delta) {}

    private final CheckedEncoder encoder = new CheckedEncoder(new DeltaEncoder());
    private final ValueSample sample = new ValueSample();
    private long attempts;

    /** By how much less than its record an encoded version counts for a quota. */
    public static int savedBytes(ByteString key, ByteBuffer delta) {
        int whole = Delta.valueBytes(delta);
        return whole - Math.max(OVERHEAD_BYTES + key.size() + delta.limit(), whole / EXPANSION_MAX);
    }

    /**
     * Returns null if the version stays whole.
     *
     * @param successor the next record of the key, which becomes the base. Null if the key was
     *     deleted; the version is then compressed by itself
     */
    @SuppressWarnings("ByteBufferBackingArray") // the delta begins its array
    public @Nullable Encoded encode(ByteBuffer version, @Nullable ByteBuffer successor) {
        RecordHead head = RecordHead.of(version);
        boolean promising =
                successor == null ? mayCompress(version, head) : mayRefer(version, head, successor);
        // Reads become slower, so it must save a quarter.
        int bytesMax = version.limit() / 4 * 3 - OVERHEAD_BYTES - head.key().size();
        if (!promising || head.version() <= 0 || bytesMax <= Delta.HEADER_BYTES) {
            return null;
        }
        attempts++;
        ByteBuffer delta = encoder.encode(version, successor, bytesMax);
        if (delta == null) {
            return null;
        }
        return new Encoded(
                head.key(), ByteBuffer.wrap(Arrays.copyOf(delta.array(), delta.limit())));
    }

    /** How many versions it has read in full. */
    long attempts() {
        return attempts;
    }

    private static boolean mayCompress(ByteBuffer version, RecordHead head) {
        return hasSize(version, COMPRESSED_BYTES_MIN) && !ValueSample.looksRandom(version, head);
    }

    private boolean mayRefer(ByteBuffer version, RecordHead head, ByteBuffer successor) {
        RecordHead next = RecordHead.of(successor);
        return hasSize(version, RECORD_BYTES_MIN)
                && hasSize(successor, RECORD_BYTES_MIN)
                && next.key().equals(head.key())
                && next.version() == head.version() + 1
                && head.version() % CHAIN_VERSIONS_MAX != 0
                && sample.resembles(version, head, successor, next);
    }

    private static boolean hasSize(ByteBuffer record, int bytesMin) {
        return record.limit() >= bytesMin && record.limit() <= Delta.VALUE_BYTES_MAX;
    }
}
