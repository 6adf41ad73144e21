package io.metastore.bbolt;

import java.io.IOException;
import java.nio.channels.WritableByteChannel;

/**
 * Writes a whole file sequentially to a channel. The file starts with the position of its root and
 * the number of pages, which are only known at the end. So the writer reads the rows twice: {@link
 * #measure} computes the layout, and {@link #write} writes the pages. It needs memory for one row
 * and a few pages per level of a tree, regardless of the number of rows.
 */
public final class BoltWriter {
    /** The page size. This is the most common one, and readers get it from the file. */
    public static final int PAGE_BYTES = 4096;

    private final BoltSource source;
    private final FileShape shape;

    private BoltWriter(BoltSource source, FileShape shape) {
        this.source = source;
        this.shape = shape;
    }

    /** Computes the layout for the rows of {@code source}. */
    public static BoltWriter measure(BoltSource source) throws IOException {
        return new BoltWriter(source, lay(source, PageOutput.counting()));
    }

    /** The size of the file. */
    public long sizeBytes() {
        return shape.pages() * PAGE_BYTES;
    }

    /**
     * Writes the file and leaves the channel open.
     *
     * @throws IllegalStateException if the rows differ from the first time. The output is invalid
     *     then
     */
    public void write(WritableByteChannel channel) throws IOException {
        PageOutput output = PageOutput.to(channel, PAGE_BYTES);
        output.head(shape);
        FileShape written = lay(source, output);
        if (!written.equals(shape)) {
            throw new IllegalStateException("measured " + shape + " and written " + written);
        }
    }

    private static FileShape lay(BoltSource source, PageOutput output) throws IOException {
        BucketsWriter buckets = new BucketsWriter(output, PAGE_BYTES);
        source.writeTo(buckets);
        return buckets.end();
    }
}
