package io.metastore.grpc.transport;

import io.grpc.Status;
import io.grpc.StatusException;
import io.metastore.message.UnreadData;
import io.vertx.core.buffer.Buffer;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/** Splits the body of a call into messages. Error messages match etcd's server. Event loop. */
final class MessageReader {
    /** The compression flag and the length of the message. */
    private static final int PREFIX_BYTES = 5;

    private final int messageBytesMax;
    private final boolean compressed;

    private final UnreadData unread = new UnreadData();

    /**
     * @param encoding compression of messages with the flag; null for none
     */
    MessageReader(@Nullable String encoding, int messageBytesMax) throws StatusException {
        this.messageBytesMax = messageBytesMax;
        this.compressed = "gzip".equals(encoding);
        if (!compressed && encoding != null && !encoding.equals("identity")) {
            throw ReceivedMessage.failure(
                    Status.UNIMPLEMENTED,
                    "Decompressor is not installed for grpc-encoding \"" + encoding + "\"");
        }
    }

    void add(Buffer piece) {
        unread.add(piece, PREFIX_BYTES + length());
    }

    /** Returns the next message, or null if it is incomplete. */
    @Nullable ReceivedMessage next() throws StatusException {
        if (unread.size() < PREFIX_BYTES) {
            return null;
        }
        long length = length();
        if (length > messageBytesMax) {
            throw ReceivedMessage.failure(
                    Status.RESOURCE_EXHAUSTED,
                    "received message larger than max (%d vs. %d)"
                            .formatted(length, messageBytesMax));
        }
        if (unread.size() - PREFIX_BYTES < length) {
            return null;
        }
        boolean packed = isPacked(unread.at(0));
        ByteBuffer message = unread.read(PREFIX_BYTES + (int) length);
        return new ReceivedMessage(
                message.array(),
                message.position() + PREFIX_BYTES,
                (int) length,
                packed,
                messageBytesMax);
    }

    /** The length of the next message, or 0 if it is still unknown. */
    private long length() {
        return unread.size() < PREFIX_BYTES ? 0 : Integer.toUnsignedLong(unread.intAt(1));
    }

    boolean isEmpty() {
        return unread.isEmpty();
    }

    /**
     * Marks the end of the body.
     *
     * @param early whether another message was expected
     * @throws StatusException if a message is missing or incomplete
     */
    void finish(boolean early) throws StatusException {
        if (early || !isEmpty()) {
            throw Status.UNKNOWN
                    .withDescription(unread.size() < PREFIX_BYTES ? "EOF" : "unexpected EOF")
                    .asException();
        }
    }

    private boolean isPacked(int flag) throws StatusException {
        if (flag >> 1 != 0) {
            throw ReceivedMessage.failure(
                    Status.INTERNAL, "received unexpected payload format " + (flag & 0xff));
        }
        if (flag == 1 && !compressed) {
            throw ReceivedMessage.failure(
                    Status.INTERNAL, "compressed flag set with identity or empty encoding");
        }
        return flag == 1;
    }
}
