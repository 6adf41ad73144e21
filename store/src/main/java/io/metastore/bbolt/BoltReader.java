package io.metastore.bbolt;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.channels.FileChannel;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Reads a file. Only the current pages of cursors are in memory. The reader validates the structure
 * of the file before it relies on it, so that a damaged file leads to a {@link
 * CorruptBoltException}. It cannot detect modified keys and values, because pages have no
 * checksums.
 *
 * <p>Any number of threads may read, each with its own cursors.
 */
public final class BoltReader implements AutoCloseable {
    /** etcd has ten, and each tenant of MetaStore has about as many. */
    private static final int BUCKETS_MAX = 2_000_000;

    private final FilePages pages;
    private final List<BoltBucket> buckets;

    private BoltReader(FilePages pages, List<BoltBucket> buckets) {
        this.pages = pages;
        this.buckets = buckets;
    }

    /**
     * Opens a file.
     *
     * @throws CorruptBoltException if it has no valid meta page or its root is damaged
     * @throws UncheckedIOException if it cannot be read
     */
    public static BoltReader open(Path file) {
        try {
            FileChannel channel = FileChannel.open(file, StandardOpenOption.READ);
            try {
                FilePages pages = new FilePages(file, channel, Meta.find(file, channel));
                return new BoltReader(pages, readBuckets(pages));
            } catch (RuntimeException | IOException e) {
                channel.close();
                throw e;
            }
        } catch (IOException e) {
            throw new UncheckedIOException("cannot read " + file, e);
        }
    }

    /** The total size of the pages. The file itself may be larger. */
    public long sizeBytes() {
        return pages.sizeBytes();
    }

    /** All buckets, in ascending order of their names. */
    public List<BoltBucket> buckets() {
        return buckets;
    }

    /**
     * The buckets by the part of their name up to the last slash, each group as if it were a file
     * of its own. Closing one closes all.
     */
    public SortedMap<String, BoltReader> folders() {
        SortedMap<String, List<BoltBucket>> groups = new TreeMap<>();
        for (BoltBucket bucket : buckets) {
            int end = bucket.name().lastIndexOf('/') + 1;
            if (end > 0) {
                groups.computeIfAbsent(bucket.name().substring(0, end), first -> new ArrayList<>())
                        .add(bucket.named(bucket.name().substring(end)));
            }
        }
        SortedMap<String, BoltReader> folders = new TreeMap<>();
        groups.forEach(
                (name, group) -> folders.put(name, new BoltReader(pages, List.copyOf(group))));
        return folders;
    }

    /** The bucket with that name, or null. */
    public @Nullable BoltBucket bucket(String name) {
        for (BoltBucket bucket : buckets) {
            if (bucket.name().equals(name)) {
                return bucket;
            }
        }
        return null;
    }

    /** Passes on the keys and values of a bucket, if there is one. */
    public void visit(String name, BiConsumer<byte[], byte[]> visitor) {
        BoltBucket bucket = bucket(name);
        if (bucket != null) {
            for (BoltCursor rows = bucket.rows(); rows.next(); ) {
                visitor.accept(rows.key(), rows.value());
            }
        }
    }

    @Override
    public void close() {
        pages.close();
    }

    private static List<BoltBucket> readBuckets(FilePages pages) {
        List<BoltBucket> buckets = new ArrayList<>();
        BoltCursor root = new BoltCursor(pages, pages.root(), BoltFormat.IS_BUCKET);
        while (root.next()) {
            if (buckets.size() == BUCKETS_MAX) {
                throw pages.corrupt("more than " + BUCKETS_MAX + " buckets");
            }
            buckets.add(BoltBucket.of(pages, root.key(), root.value()));
        }
        return List.copyOf(buckets);
    }
}
