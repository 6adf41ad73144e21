package io.metastore.message;

import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import java.util.Arrays;

/**
 * Received data that has not been read yet, in one array. It copies as little as possible, because
 * large messages would otherwise keep the garbage collector busy. Event loop.
 */
public final class UnreadData {
    private static final int FIRST_BYTES = 256;
    private static final byte[] NOTHING = {};

    private byte[] bytes = NOTHING;
    private int start;
    private int end;

    /**
     * Adds data.
     *
     * @param message the length of the message that begins with the unread data; 0 if unknown
     */
    public void add(Buffer piece, long message) {
        if (start == end) {
            begin(piece.getBytes(), piece.length());
            return;
        }
        int size = size() + piece.length();
        if (start > 0 || size > bytes.length) {
            long fitting = UnfinishedMessage.arrayBytes(size, message);
            byte[] larger = new byte[Math.max(FIRST_BYTES, Math.toIntExact(fitting))];
            System.arraycopy(bytes, start, larger, 0, size());
            bytes = larger;
            end -= start;
            start = 0;
        }
        piece.getBytes(bytes, end);
        end += piece.length();
    }

    /** Takes over an array, whose beginning is then the only unread data. */
    public void begin(byte[] data, int size) {
        bytes = data;
        start = 0;
        end = size;
    }

    public int size() {
        return end - start;
    }

    public boolean isEmpty() {
        return start == end;
    }

    /** Returns a byte without reading it. */
    public byte at(int index) {
        return bytes[start + index];
    }

    /** Returns the index of the next such byte, or the size if there is none. */
    public int find(char wanted, int from) {
        int at = start + from;
        while (at < end && bytes[at] != wanted) {
            at++;
        }
        return at - start;
    }

    /** Returns four bytes as a number without reading them. */
    public int intAt(int index) {
        return ByteBuffer.wrap(bytes).getInt(start + index);
    }

    /** Reads data. The content of the result does not change afterwards. */
    public ByteBuffer read(int count) {
        ByteBuffer read = ByteBuffer.wrap(bytes, start, count);
        start += count;
        if (isEmpty()) {
            // An idle stream must not keep the memory of its last message.
            bytes = NOTHING;
            start = 0;
            end = 0;
        } else if (size() < count) {
            // The rest must not keep the memory of a large message.
            bytes = Arrays.copyOfRange(bytes, start, end);
            start = 0;
            end = bytes.length;
        }
        return read;
    }
}
