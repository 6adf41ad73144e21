package io.metastore.sharing;

import java.util.Comparator;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.NavigableSet;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Holds the caches of all tenants within one number of bytes.
 *
 * <p>A tenant may use what the others leave free. When the cache is full, the tenant that holds
 * most makes room. That one has more than an even share, so a tenant within its even share loses
 * nothing, however many tokens the clients of another get. A tenant gives up its oldest entry
 * first, but one that has been read meanwhile goes to the end of the line instead.
 *
 * <p>Any thread. Changes take the lock of the cache, and reads take none.
 */
public final class SharedCache {
    /** About what the cache's own objects take for each entry. */
    private static final int ENTRY_BYTES = 128;

    private static final class Entry {
        final Map<?, Entry> home;
        final Object key;
        final Object value;
        final int bytes;
        volatile boolean read;

        Entry(Map<?, Entry> home, Object key, Object value, int bytes) {
            this.home = home;
            this.key = key;
            this.value = value;
            this.bytes = bytes;
        }
    }

    /** The caches of one tenant. */
    public final class Share {
        private final long number;

        /** The next one to leave comes first. */
        private final Set<Entry> line = new LinkedHashSet<>();

        private long bytes;
        private boolean closed;

        private Share(long number) {
            this.number = number;
        }

        public <K, V> Part<K, V> newPart(Class<V> type) {
            return new Part<>(this, type);
        }

        /** Drops all entries, and takes no more. Otherwise they would stay within their share. */
        public void close() {
            synchronized (SharedCache.this) {
                closed = true;
                while (!line.isEmpty()) {
                    drop(line.iterator().next());
                }
            }
        }

        private void add(Entry entry) {
            line.add(entry);
            grow(entry.bytes);
        }

        private void drop(@Nullable Entry entry) {
            if (entry != null) {
                entry.home.remove(entry.key, entry);
                line.remove(entry);
                grow(-entry.bytes);
            }
        }

        private void evictOne() {
            // Readers may mark entries again and again, so each is spared once at most.
            for (int left = line.size(); left > 0 && line.iterator().next().read; left--) {
                Entry spared = line.iterator().next();
                spared.read = false;
                line.remove(spared);
                line.add(spared);
            }
            drop(line.iterator().next());
        }

        private void grow(int moreBytes) {
            bySize.remove(this);
            bytes += moreBytes;
            usedBytes += moreBytes;
            if (!line.isEmpty()) {
                bySize.add(this);
            }
        }
    }

    /** One cache of a tenant. No other part can find its entries. */
    public final class Part<K, V> {
        private final Share share;
        private final Class<V> type;
        private final Map<K, Entry> entries = new ConcurrentHashMap<>();

        private Part(Share share, Class<V> type) {
            this.share = share;
            this.type = type;
        }

        public @Nullable V get(K key) {
            Entry found = entries.get(key);
            if (found == null) {
                return null;
            }
            if (!found.read) {
                found.read = true;
            }
            return type.cast(found.value);
        }

        /** Adds or replaces an entry, whose key and value take so many bytes. */
        public void put(K key, V value, int bytes) {
            var entry = new Entry(entries, key, value, ENTRY_BYTES + bytes);
            synchronized (SharedCache.this) {
                if (share.closed) {
                    return;
                }
                share.drop(entries.put(key, entry));
                share.add(entry);
                while (usedBytes > bytesMax) {
                    bySize.last().evictOne();
                }
            }
        }

        public void remove(K key) {
            synchronized (SharedCache.this) {
                share.drop(entries.get(key));
            }
        }
    }

    private final long bytesMax;

    /** The shares that have entries. */
    private final NavigableSet<Share> bySize =
            new TreeSet<>(
                    Comparator.<Share>comparingLong(share -> share.bytes)
                            .thenComparingLong(share -> share.number));

    private long usedBytes;
    private long shares;

    public SharedCache(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    public synchronized Share newShare() {
        return new Share(shares++);
    }
}
