package io.metastore.peer;

import com.google.protobuf.UnsafeByteOperations;
import io.netty.buffer.ByteBuf;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.ByteToMessageDecoder;
import io.netty.handler.codec.CorruptedFrameException;
import java.util.List;

/**
 * Cuts what is received into frames. Memory for a frame is only taken as its bytes arrive. A frame
 * that is too large or damaged is an error of the connection.
 */
final class FrameReader extends ByteToMessageDecoder {
    /** The largest frame between members: a log entry of the largest size with some others. */
    static final int BYTES_MAX = 32 * 1024 * 1024;

    /** The largest frame of a process that has not shown that it is a member. */
    static final int STRANGERS_BYTES_MAX = 64 * 1024;

    private int bytesMax = STRANGERS_BYTES_MAX;
    private long receivedNanos = System.nanoTime();

    /** Called when the other end has turned out to be a member. */
    void acceptLargeFrames() {
        bytesMax = BYTES_MAX;
    }

    /** The time at which the last bytes arrived, even if they were only a part of a frame. */
    long receivedNanos() {
        return receivedNanos;
    }

    @Override
    public void channelRead(ChannelHandlerContext context, Object bytes) throws Exception {
        receivedNanos = System.nanoTime();
        super.channelRead(context, bytes);
    }

    @Override
    protected void decode(ChannelHandlerContext context, ByteBuf in, List<Object> out) {
        if (in.readableBytes() < Frame.LENGTH_BYTES) {
            return;
        }
        int length = in.getInt(in.readerIndex());
        if (length < Frame.CHECKSUM_BYTES + Frame.TYPE_AND_ID_BYTES || length > bytesMax) {
            // From another protocol, the length would be four bytes of a request.
            throw corrupt(in, "a frame that is too large, or another protocol");
        }
        if (in.readableBytes() - Frame.LENGTH_BYTES < length) {
            return;
        }
        in.skipBytes(Frame.LENGTH_BYTES);
        int checksum = in.readInt();
        int covered = length - Frame.CHECKSUM_BYTES;
        if (Frame.checksum(in, in.readerIndex(), covered) != checksum) {
            throw corrupt(in, "a frame with a wrong checksum");
        }
        int type = in.readUnsignedByte();
        int id = in.readInt();
        byte[] payload = new byte[covered - Frame.TYPE_AND_ID_BYTES];
        in.readBytes(payload);
        out.add(new Frame(type, id, UnsafeByteOperations.unsafeWrap(payload)));
    }

    /** Nothing after a corrupt frame can be read, because its end is not known. */
    private static CorruptedFrameException corrupt(ByteBuf in, String problem) {
        in.skipBytes(in.readableBytes());
        return new CorruptedFrameException("received " + problem);
    }
}
