package io.metastore.bbolt;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;

/**
 * Builds a tree bottom up from sorted rows. When a page is full, it is written and added to the
 * level above. So each level has only one open page.
 */
final class TreeWriter {
    /** With fewer children per branch, a level would not be smaller than the one below. */
    private static final int CHILDREN_MIN = 2;

    /** At most one part in so many of a leaf is empty, except in the last one. */
    private static final int EMPTY_FRACTION = 8;

    private final PageOutput output;
    private final int pageBytes;

    /** The open page of each level, starting with the leaves. */
    private final List<OpenPage> levels = new ArrayList<>();

    private byte[] lastKey = {};

    TreeWriter(PageOutput output, int pageBytes) {
        this.output = output;
        this.pageBytes = pageBytes;
        levels.add(new OpenPage(BoltFormat.LEAF));
    }

    void add(byte[] key, ByteBuffer value, int flags) throws IOException {
        if (key.length > BoltFormat.KEY_BYTES_MAX || Arrays.compareUnsigned(lastKey, key) >= 0) {
            throw new IllegalArgumentException(
                    "key of %d bytes, %s, after %s"
                            .formatted(key.length, shown(key), shown(lastKey)));
        }
        lastKey = key;
        OpenPage leaf = levels.get(0);
        if (leaf.count() > 0 && isFull(leaf, key, value)) {
            flush(0);
        }
        leaf.add(key, value, flags, 0);
    }

    /** A leaf continues on further pages while too much of those that it has would stay empty. */
    private boolean isFull(OpenPage leaf, byte[] key, ByteBuffer value) {
        long room = (leaf.bytes() + pageBytes - 1) / pageBytes * pageBytes;
        return leaf.bytesWith(key, value) > room && (room - leaf.bytes()) * EMPTY_FRACTION <= room;
    }

    /** Writes the open pages and returns the number of the root page. */
    long end() throws IOException {
        int top = 0;
        while (top < levels.size() - 1) {
            flush(top++);
        }
        return output.write(levels.get(top));
    }

    private void flush(int level) throws IOException {
        OpenPage page = levels.get(level);
        byte[] firstKey = page.firstKey();
        long id = output.write(page);
        page.clear();
        addChild(level + 1, firstKey, id);
    }

    private void addChild(int level, byte[] key, long child) throws IOException {
        if (level == levels.size()) {
            levels.add(new OpenPage(BoltFormat.BRANCH));
        }
        OpenPage branch = levels.get(level);
        ByteBuffer none = ByteBuffer.allocate(0);
        if (branch.count() >= CHILDREN_MIN && branch.bytesWith(key, none) > pageBytes) {
            flush(level);
        }
        branch.add(key, none, 0, child);
    }

    private static String shown(byte[] key) {
        return HexFormat.of().formatHex(key, 0, Math.min(key.length, 32));
    }
}
