package io.metastore.bbolt;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.List;

/** A page that is not written yet. */
final class OpenPage {
    private final int kind;
    private final List<Element> elements = new ArrayList<>();
    private long bytes = BoltFormat.PAGE_HEADER_BYTES;

    /** The keys and values. It is reused, because a large backup would be all garbage otherwise. */
    private ByteBuffer content = ByteBuffer.allocate(0);

    OpenPage(int kind) {
        this.kind = kind;
    }

    int count() {
        return elements.size();
    }

    /** The size of the page. */
    long bytes() {
        return bytes;
    }

    long bytesWith(byte[] key, ByteBuffer value) {
        return bytes + BoltFormat.ELEMENT_BYTES + key.length + value.remaining();
    }

    byte[] firstKey() {
        return elements.get(0).key;
    }

    void add(byte[] key, ByteBuffer value, int flags, long child) {
        elements.add(new Element(key, value.remaining(), flags, child));
        bytes = bytesWith(key, value);
        if (bytes > content.capacity()) {
            content = ByteBuffer.allocate(Math.toIntExact(bytes + bytes / 4)).put(content.flip());
        }
        content.put(key).put(value);
    }

    void clear() {
        elements.clear();
        content.clear();
        bytes = BoltFormat.PAGE_HEADER_BYTES;
    }

    /** Writes the page as number {@code id} into a zeroed, little-endian buffer. */
    void encode(long id, int morePages, ByteBuffer target) {
        target.putLong(id).putShort((short) kind).putShort((short) count()).putInt(morePages);
        int element = target.position();
        int data = element + count() * BoltFormat.ELEMENT_BYTES;
        for (Element row : elements) {
            if (kind == BoltFormat.LEAF) {
                target.putInt(row.flags).putInt(data - element);
                target.putInt(row.key.length).putInt(row.valueBytes);
            } else {
                target.putInt(data - element).putInt(row.key.length).putLong(row.child);
            }
            element += BoltFormat.ELEMENT_BYTES;
            data += row.bytes();
        }
        target.put(content.array(), 0, content.position());
    }
}
