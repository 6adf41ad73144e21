package io.metastore.peer;

import com.google.protobuf.ByteString;
import com.google.protobuf.CodedOutputStream;
import com.google.protobuf.Empty;
import com.google.protobuf.MessageLite;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.ByteBuffer;
import java.util.zip.CRC32C;

/**
 * The unit of what is sent over a connection. It consists of a length and a checksum of four bytes
 * each, a type of one byte, the id of a request of four bytes, and a protobuf message. Length and
 * checksum cover what follows them.
 *
 * @param type the number of a {@link RequestType} or one of the constants here
 * @param id the same in a request and its answer
 * @param payload the encoded message
 */
record Frame(int type, int id, ByteString payload) {
    static final int HANDSHAKE = 0;
    static final int ANSWER = RequestType.NUMBER_MAX + 1;
    static final int FAILURE = ANSWER + 1;
    static final int PING = FAILURE + 1;
    static final int PONG = PING + 1;

    static final int LENGTH_BYTES = Integer.BYTES;
    static final int CHECKSUM_BYTES = Integer.BYTES;
    static final int TYPE_AND_ID_BYTES = 1 + Integer.BYTES;
    static final int HEADER_BYTES = LENGTH_BYTES + CHECKSUM_BYTES + TYPE_AND_ID_BYTES;

    /** The size of the whole frame. */
    int bytes() {
        return HEADER_BYTES + payload.size();
    }

    static ByteBuf encode(ByteBufAllocator allocator, int type, int id) {
        return encode(allocator, type, id, Empty.getDefaultInstance());
    }

    /** Encodes a message straight into the buffer that is written to the socket. */
    static ByteBuf encode(ByteBufAllocator allocator, int type, int id, MessageLite message) {
        int payload = message.getSerializedSize();
        int covered = TYPE_AND_ID_BYTES + payload;
        ByteBuf frame = allocator.directBuffer(HEADER_BYTES + payload);
        frame.writeInt(CHECKSUM_BYTES + covered).writeInt(0).writeByte(type).writeInt(id);
        try {
            CodedOutputStream output =
                    CodedOutputStream.newInstance(frame.nioBuffer(HEADER_BYTES, payload));
            message.writeTo(output);
            output.flush();
        } catch (IOException | RuntimeException e) {
            frame.release();
            throw e instanceof IOException io ? new UncheckedIOException(io) : (RuntimeException) e;
        }
        frame.writerIndex(HEADER_BYTES + payload);
        return frame.setInt(
                LENGTH_BYTES, checksum(frame.nioBuffer(LENGTH_BYTES + CHECKSUM_BYTES, covered)));
    }

    static int checksum(ByteBuffer covered) {
        var checksum = new CRC32C();
        checksum.update(covered);
        return (int) checksum.getValue();
    }
}
