package io.metastore.node.auth;

import com.google.protobuf.ByteString;
import io.metastore.sharing.SharedCache;
import java.nio.charset.StandardCharsets;
import java.util.function.LongSupplier;

/**
 * Remembers which passwords were right, each for a minute. Neither passwords nor their hashes are
 * kept, but a keyed digest of both, whose key never leaves this process. A new password has a new
 * hash, so the old one is no longer found. Any thread.
 */
final class RecentPasswords {
    static final long MEMORY_NANOS = 60_000_000_000L;

    /** About what a digest and its time take. */
    private static final int ENTRY_BYTES = 96;

    private final Signature signature;
    private final LongSupplier nanoTime;

    /** The time of the last check by bcrypt. */
    private final SharedCache.Part<ByteString, Long> checkedNanos;

    /**
     * @param key any secret bytes
     */
    RecentPasswords(ByteString key, LongSupplier nanoTime, SharedCache.Share cache) {
        checkedNanos = cache.newPart(Long.class);
        this.signature = new Signature(key);
        this.nanoTime = nanoTime;
    }

    boolean contains(ByteString hash, String password) {
        Long checked = checkedNanos.get(digest(hash, password));
        return checked != null && nanoTime.getAsLong() - checked < MEMORY_NANOS;
    }

    void add(ByteString hash, String password) {
        checkedNanos.put(digest(hash, password), nanoTime.getAsLong(), ENTRY_BYTES);
    }

    private ByteString digest(ByteString hash, String password) {
        return ByteString.copyFrom(
                signature.of(hash.toByteArray(), password.getBytes(StandardCharsets.UTF_8)));
    }
}
