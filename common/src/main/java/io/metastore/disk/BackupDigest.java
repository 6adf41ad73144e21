package io.metastore.disk;

import io.metastore.jdk.Digests;
import java.nio.ByteBuffer;
import java.security.MessageDigest;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.Optional;

/**
 * Verifies the SHA-256 digest at the end of a backup. Takes the file in parts of any size. Used by
 * one thread.
 */
public final class BackupDigest {
    /** The size of the digest. */
    public static final int BYTES = 32;

    /** The size of a database is a multiple of this, so any remainder is the digest. */
    private static final int SECTOR_BYTES = 512;

    private final MessageDigest digest = Digests.sha256();

    /** The last bytes so far. They are the digest if no more bytes follow. */
    private byte[] end = {};

    private long totalBytes;

    /** Whether a file of this size ends with a digest. */
    public static boolean isBehind(long fileBytes) {
        return fileBytes > BYTES && fileBytes % SECTOR_BYTES == BYTES;
    }

    /** Adds the remaining bytes of the buffer. */
    public void update(ByteBuffer part) {
        totalBytes += part.remaining();
        int body = Math.max(0, end.length + part.remaining() - BYTES);
        int ofEnd = Math.min(body, end.length);
        digest.update(end, 0, ofEnd);
        digest.update(part.slice(part.position(), body - ofEnd));
        part.position(part.position() + body - ofEnd);
        ByteBuffer next = ByteBuffer.allocate(end.length - ofEnd + part.remaining());
        end = next.put(end, ofEnd, end.length - ofEnd).put(part).array();
    }

    /** The number of bytes so far. */
    public long totalBytes() {
        return totalBytes;
    }

    /** The digest that the file claims to have. */
    public byte[] end() {
        return end.clone();
    }

    /** Returns the problem with the digest, if there is one. Add nothing afterwards. */
    public Optional<String> mismatch() {
        byte[] actual = digest.digest();
        return Arrays.equals(end, actual)
                ? Optional.empty()
                : Optional.of("expected sha256 %s, got %s".formatted(hex(end), hex(actual)));
    }

    private static String hex(byte[] digest) {
        return HexFormat.of().formatHex(digest);
    }
}
