package io.metastore.sharing;

import com.google.common.cache.Cache;
import com.google.common.cache.CacheBuilder;
import org.jspecify.annotations.Nullable;

/**
 * Holds the caches of all tenants within one number of bytes. The entries that were not used for
 * the longest time make room for new ones. Any thread.
 */
public final class SharedCache {
    /** About what the cache's own objects take for each entry. */
    private static final int ENTRY_BYTES = 128;

    private record OwnedKey(Part<?, ?> owner, Object key) {}

    private record Sized(Object value, int bytes) {}

    /** The entries of one owner, which no other part can find. */
    public final class Part<K, V> {
        private final Class<V> type;

        private Part(Class<V> type) {
            this.type = type;
        }

        public @Nullable V get(K key) {
            Sized found = entries.getIfPresent(new OwnedKey(this, key));
            return found == null ? null : type.cast(found.value());
        }

        /** Adds or replaces an entry, whose key and value take so many bytes. */
        public void put(K key, V value, int bytes) {
            entries.put(new OwnedKey(this, key), new Sized(value, bytes));
        }

        public void remove(K key) {
            entries.invalidate(new OwnedKey(this, key));
        }
    }

    private final Cache<OwnedKey, Sized> entries;

    public SharedCache(long bytesMax) {
        // Several segments would each evict by themselves. Reads do not wait for the one lock.
        entries =
                CacheBuilder.newBuilder()
                        .concurrencyLevel(1)
                        .maximumWeight(bytesMax)
                        .weigher((OwnedKey key, Sized value) -> ENTRY_BYTES + value.bytes())
                        .build();
    }

    public <K, V> Part<K, V> newPart(Class<V> type) {
        return new Part<>(type);
    }
}
