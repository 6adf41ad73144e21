package io.metastore.bbolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.ByteOrder;
import java.nio.channels.WritableByteChannel;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Numbers pages in order and writes them, or only counts them. */
final class PageOutput {
    private static final long FREE_LIST_PAGE = BoltFormat.FIRST_DATA_PAGE;

    private final @Nullable WritableByteChannel channel;
    private final int pageBytes;

    /** Grows to the size of the largest page so far. */
    private ByteBuffer buffer;

    private long nextPage = FREE_LIST_PAGE + 1;

    private PageOutput(@Nullable WritableByteChannel channel, int pageBytes) {
        this.channel = channel;
        this.pageBytes = pageBytes;
        this.buffer = allocate(pageBytes);
    }

    static PageOutput counting() {
        return new PageOutput(null, BoltWriter.PAGE_BYTES);
    }

    static PageOutput to(WritableByteChannel channel, int pageBytes) {
        return new PageOutput(channel, pageBytes);
    }

    boolean isCounting() {
        return channel == null;
    }

    /** The number of the next page, which is also the number of pages so far. */
    long nextPage() {
        return nextPage;
    }

    /** Writes the start of the file: two meta pages and an empty free list. */
    void head(FileShape shape) throws IOException {
        for (int transaction = 0; transaction < 2; transaction++) {
            ByteBuffer page = zeroed(pageBytes);
            page.putLong(transaction)
                    .putShort((short) BoltFormat.META)
                    .putShort((short) 0)
                    .putInt(0);
            putMeta(page, shape, transaction);
            writeWhole(page);
        }
        ByteBuffer freeList = zeroed(pageBytes);
        freeList.putLong(FREE_LIST_PAGE).putShort((short) BoltFormat.FREE_LIST);
        writeWhole(freeList);
    }

    /** Writes a page with its overflow pages and returns its number. */
    long write(OpenPage page) throws IOException {
        long id = nextPage;
        long pages = (page.bytes() + pageBytes - 1) / pageBytes;
        nextPage += pages;
        if (channel != null) {
            ByteBuffer bytes = zeroed(Math.toIntExact(pages * pageBytes));
            page.encode(id, (int) pages - 1, bytes);
            writeWhole(bytes);
        }
        return id;
    }

    private void putMeta(ByteBuffer page, FileShape shape, long transaction) {
        int start = page.position();
        page.putInt(BoltFormat.MAGIC).putInt(BoltFormat.VERSION).putInt(pageBytes).putInt(0);
        page.putLong(shape.root()).putLong(0);
        page.putLong(FREE_LIST_PAGE).putLong(shape.pages()).putLong(transaction);
        page.putLong(BoltFormat.checksum(page.array(), start, BoltFormat.META_CHECKED_BYTES));
    }

    private ByteBuffer zeroed(int bytes) {
        if (bytes > buffer.capacity()) {
            buffer = allocate(bytes);
        }
        Arrays.fill(buffer.array(), 0, bytes, (byte) 0);
        return buffer.clear().limit(bytes);
    }

    private void writeWhole(ByteBuffer page) throws IOException {
        page.rewind();
        WritableByteChannel out = channel;
        while (out != null && page.hasRemaining()) {
            out.write(page);
        }
    }

    private static ByteBuffer allocate(int bytes) {
        return ByteBuffer.allocate(bytes).order(ByteOrder.LITTLE_ENDIAN);
    }
}
