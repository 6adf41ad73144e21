package io.metastore.query;

import com.google.protobuf.ByteString;

/**
 * Finds bytes in bytes, with the algorithm of Knuth, Morris and Pratt. It looks at each byte only a
 * few times, whatever a client searches for. Immutable.
 */
public final class ByteSearch {
    private final ByteString wanted;

    /** For each length of a match: how long a match is left when the next byte is wrong. */
    private final int[] shorter;

    /**
     * @param wanted at least one byte
     */
    public ByteSearch(ByteString wanted) {
        this.wanted = wanted;
        this.shorter = new int[wanted.size() + 1];
        for (int length = 2; length <= wanted.size(); length++) {
            shorter[length] = extended(shorter[length - 1], wanted.byteAt(length - 1));
        }
    }

    /** The first position of the wanted bytes at or after {@code from}, or -1. */
    public int indexOf(ByteString bytes, int from) {
        int matched = 0;
        for (int at = from; at < bytes.size(); at++) {
            matched = extended(matched, bytes.byteAt(at));
            if (matched == wanted.size()) {
                return at + 1 - matched;
            }
        }
        return -1;
    }

    /** The length of the match after one more byte. */
    private int extended(int matched, byte next) {
        int length = matched;
        while (length > 0 && wanted.byteAt(length) != next) {
            length = shorter[length];
        }
        return wanted.byteAt(length) == next ? length + 1 : 0;
    }
}
