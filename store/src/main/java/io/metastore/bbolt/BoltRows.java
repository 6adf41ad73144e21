package io.metastore.bbolt;

import java.io.IOException;
import java.nio.ByteBuffer;

/** Receives the rows of a file in order. */
public interface BoltRows {
    /**
     * Starts a bucket for the following rows. Buckets may be empty.
     *
     * @throws IllegalArgumentException unless the name sorts after that of the bucket before
     */
    void bucket(byte[] name) throws IOException;

    /**
     * Adds a row to the bucket.
     *
     * @param key 1 to 32,768 bytes, greater than the previous key
     * @throws IllegalArgumentException if the key is invalid
     */
    default void row(byte[] key, byte[] value) throws IOException {
        row(key, ByteBuffer.wrap(value));
    }

    /** Adds a row with the remaining bytes of a buffer, which the caller may reuse afterwards. */
    void row(byte[] key, ByteBuffer value) throws IOException;

    /** Whether only the sizes of the values matter in this pass, and not their bytes. */
    boolean isMeasuring();
}
