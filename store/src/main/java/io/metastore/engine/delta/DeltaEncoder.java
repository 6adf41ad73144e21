package io.metastore.engine.delta;

import java.lang.invoke.MethodHandles;
import java.lang.invoke.VarHandle;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * Writes a {@link Delta}. It walks over the value, and asks at each position where the source has
 * the same word of eight bytes. It extends such a match in both directions, and inserts what lies
 * between two matches. The result depends only on the arguments. One thread.
 */
final class DeltaEncoder {
    private static final VarHandle WORDS =
            MethodHandles.byteArrayViewVarHandle(long[].class, ByteOrder.LITTLE_ENDIAN);
    private static final long HASH_FACTOR = 0x9E37_79B9_7F4A_7C15L;
    private static final int WORD_BYTES = Long.BYTES;

    /** A base is indexed by two words at a time, because single ones occur too often. */
    private static final int WINDOW_BYTES = 2 * WORD_BYTES;

    /** Most changes replace a few bytes. The base is indexed only for a longer difference. */
    private static final int UNINDEXED_BYTES_MAX = 32;

    /** Without matches, the steps become a byte longer for each so many bytes. */
    private static final int ACCELERATION_BYTES = 64;

    private static final int STEP_BYTES_MAX = 31;

    private final int firstStepBytes;
    private final Scratch outputs = new Scratch();

    /** For each hash, an offset in the source. */
    private int[] table = {};

    private int tableBits;
    private byte[] value = {};
    private int valueEnd;
    private byte[] source = {};
    private int sourceEnd;
    private byte[] output = {};
    private int outputBytes;

    /** The instructions so far build the value up to here. */
    private int covered;

    DeltaEncoder() {
        this(1);
    }

    /**
     * @param firstStepBytes with a larger one, it compresses faster, and less
     */
    DeltaEncoder(int firstStepBytes) {
        this.firstStepBytes = firstStepBytes;
    }

    /**
     * Returns the delta, which is valid until the next call, or null if it would be too large.
     *
     * @param base null to compress the value by itself
     */
    @SuppressWarnings("ByteBufferBackingArray") // both buffers begin their arrays
    @Nullable ByteBuffer encode(ByteBuffer whole, @Nullable ByteBuffer base, int bytesMax) {
        value = whole.array();
        valueEnd = whole.limit();
        source = base == null ? value : base.array();
        sourceEnd = base == null ? valueEnd : base.limit();
        output = outputs.atLeast(bytesMax + 3 * Delta.VARINT_BYTES_MAX);
        outputBytes = Delta.HEADER_BYTES;
        covered = 0;
        if (base == null) {
            matchWithin(bytesMax);
        } else {
            matchWithBase(bytesMax);
        }
        if (bytesUpTo(valueEnd) + Delta.VARINT_BYTES_MAX > bytesMax) {
            return null;
        }
        if (covered < valueEnd) {
            insertUpTo(valueEnd);
        }
        ByteBuffer delta = ByteBuffer.wrap(output, 0, outputBytes);
        delta.putInt(Delta.LENGTH_OFFSET, valueEnd);
        delta.putInt(Delta.CHECKSUM_OFFSET, Delta.checksum(whole, 0));
        return delta.putInt(0, Delta.checksum(delta, Delta.LENGTH_OFFSET));
    }

    private void matchWithin(int bytesMax) {
        clearTable();
        for (int at = 1; at + WORD_BYTES <= valueEnd && bytesUpTo(at) <= bytesMax; ) {
            int slot = slot(word(value, at));
            int offset = table[slot];
            table[slot] = at;
            int length = matchBytes(at, offset);
            at = length == 0 ? afterMiss(at) + firstStepBytes - 1 : copy(at, offset, length);
        }
    }

    private void matchWithBase(int bytesMax) {
        boolean indexed = false;
        int shift = 0;
        for (int at = 0; at + WINDOW_BYTES <= valueEnd && bytesUpTo(at) <= bytesMax; ) {
            if (!indexed && at - covered > UNINDEXED_BYTES_MAX) {
                indexBase();
                indexed = true;
            }
            // Either the last match goes on behind a change, or the bytes have moved.
            int length = matchBytes(at, at + shift);
            int moved = indexed ? table[windowSlot(value, at)] : at + sourceEnd - valueEnd;
            int movedLength = moved == at + shift ? 0 : matchBytes(at, moved);
            if (movedLength > length) {
                length = movedLength;
                shift = moved - at;
            }
            at = length == 0 ? afterMiss(at) : copy(at, at + shift, length);
        }
    }

    /** Steps are odd, so that they meet the indexed offsets however far the bytes have moved. */
    private int afterMiss(int at) {
        return at + Math.min(STEP_BYTES_MAX, ((at - covered) / ACCELERATION_BYTES) | 1);
    }

    private void indexBase() {
        clearTable();
        for (int offset = sourceEnd - WINDOW_BYTES; offset >= 0; offset -= WORD_BYTES) {
            table[windowSlot(source, offset)] = offset;
        }
    }

    private void clearTable() {
        tableBits = Integer.SIZE - Integer.numberOfLeadingZeros(sourceEnd / WORD_BYTES + 1);
        if (table.length < 1 << tableBits) {
            table = new int[1 << tableBits];
        }
        Arrays.fill(table, 0, 1 << tableBits, 0);
    }

    private int windowSlot(byte[] bytes, int at) {
        return slot(word(bytes, at) * HASH_FACTOR + word(bytes, at + WORD_BYTES));
    }

    private int slot(long word) {
        return (int) ((word * HASH_FACTOR) >>> (Long.SIZE - tableBits));
    }

    private static long word(byte[] bytes, int at) {
        return (long) WORDS.get(bytes, at);
    }

    /** How many bytes are equal from these positions on; 0 if less than a word. */
    private int matchBytes(int at, int offset) {
        if (offset < 0
                || offset + WORD_BYTES > sourceEnd
                || word(value, at) != word(source, offset)) {
            return 0;
        }
        int equal = Arrays.mismatch(value, at, valueEnd, source, offset, sourceEnd);
        return equal < 0 ? valueEnd - at : equal;
    }

    /** Returns the position behind the match. */
    private int copy(int at, int offset, int length) {
        int before = 0;
        int beforeMax = Math.min(at - covered, offset);
        while (before < beforeMax && value[at - before - 1] == source[offset - before - 1]) {
            before++;
        }
        insertUpTo(at - before);
        varint(before + length);
        varint(offset - before);
        covered = at + length;
        return covered;
    }

    /** About the size of the delta if all up to a position is inserted. */
    private int bytesUpTo(int at) {
        return outputBytes + at - covered;
    }

    private void insertUpTo(int at) {
        varint(at - covered);
        System.arraycopy(value, covered, output, outputBytes, at - covered);
        outputBytes += at - covered;
    }

    private void varint(int number) {
        int rest = number;
        for (; rest >= 0x80; rest >>>= 7) {
            output[outputBytes++] = (byte) (rest | 0x80);
        }
        output[outputBytes++] = (byte) rest;
    }
}
