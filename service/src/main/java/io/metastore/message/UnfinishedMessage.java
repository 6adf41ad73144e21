package io.metastore.message;

import io.netty.buffer.ByteBuf;

/**
 * Tracks how much of the current message a stream has received. Parses only the gRPC length
 * prefixes and stores no data. Event loop.
 */
public final class UnfinishedMessage {
    /** The compression flag and the length of the message. */
    private static final int PREFIX_BYTES = 1 + Integer.BYTES;

    /** From this size on, the rest of a message is expected to arrive, too. */
    public static final int BEGUN_BYTES = 64 << 10;

    /** Clients may say that a message is long and never send it. */
    private static final int EXPECTED_BYTES_MAX = 16 << 20;

    private int prefixBytes;
    private long length;
    private long bytes;

    /** A body that is not gRPC counts as a single message until the stream ends. */
    private boolean foreign;

    public UnfinishedMessage(boolean grpc) {
        foreign = !grpc;
    }

    /** Processes received data and returns the number of bytes of the incomplete message. */
    public long add(ByteBuf data) {
        int at = data.readerIndex();
        int end = data.writerIndex();
        while (at < end && !foreign) {
            if (prefixBytes < PREFIX_BYTES) {
                addPrefix(data.getByte(at++) & 0xFF);
            } else {
                long part = Math.min(end - at, length + PREFIX_BYTES - bytes);
                bytes += part;
                at += (int) part;
            }
            if (prefixBytes == PREFIX_BYTES && bytes == length + PREFIX_BYTES) {
                prefixBytes = 0;
                length = 0;
                bytes = 0;
            }
        }
        bytes += end - at;
        return bytes;
    }

    /** What has arrived of the incomplete message. */
    public long receivedBytes() {
        return bytes;
    }

    /** The size that its prefix has announced, with the prefix; 0 if there is none. */
    public long announcedBytes() {
        return prefixBytes == PREFIX_BYTES ? PREFIX_BYTES + length : 0;
    }

    /** The memory that the incomplete message takes. */
    public long memoryBytes() {
        return arrayBytes(bytes, PREFIX_BYTES + length);
    }

    /**
     * The length of the array for an incomplete message. It doubles its size as the message grows,
     * until most of the message can be expected to arrive. Then it gets the size of the message,
     * because the garbage collector has to copy or clean up each smaller one.
     *
     * @param received the bytes that have arrived
     * @param message the length of the message; 0 if unknown
     */
    static long arrayBytes(long received, long message) {
        boolean expected =
                received > BEGUN_BYTES && message > received && message <= EXPECTED_BYTES_MAX;
        if (expected) {
            return message;
        }
        // Many large messages may wait for their turn with this much.
        return received <= BEGUN_BYTES && message > received
                ? Math.min(2 * received, BEGUN_BYTES)
                : 2 * received;
    }

    private void addPrefix(int next) {
        foreign = prefixBytes == 0 && next > 1;
        length = prefixBytes == 0 ? 0 : length << Byte.SIZE | next;
        prefixBytes++;
        bytes++;
    }
}
