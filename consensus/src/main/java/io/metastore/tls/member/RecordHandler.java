package io.metastore.tls.member;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.buffer.PooledByteBufAllocator;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.ssl.SslHandler;
import java.util.concurrent.Executor;
import javax.net.ssl.SSLEngine;

/** Encrypts a connection of a member, with the buffers in which Java's cipher is fastest. */
class RecordHandler extends SslHandler {
    /** More only gathers while a handshake waits for its thread. */
    private static final int GATHERED_BYTES_MAX = 64 << 10;

    /**
     * @param steps runs the expensive steps of the handshake
     */
    RecordHandler(SSLEngine engine, boolean startTls, Executor steps) {
        super(engine, startTls, steps);
        setCumulator(RecordHandler::gatherOnHeap);
    }

    /** With TLS, Vert.x would allocate new arrays: two of 16 KiB for each record that is sent. */
    @Override
    public void handlerAdded(ChannelHandlerContext context) throws Exception {
        context.channel().config().setAllocator(PooledByteBufAllocator.DEFAULT);
        super.handlerAdded(context);
    }

    /** Outside the heap, Java would decrypt a record in small pieces and copy each one twice. */
    private static ByteBuf gatherOnHeap(
            ByteBufAllocator allocator, ByteBuf earlier, ByteBuf received) {
        if (earlier.readableBytes() > GATHERED_BYTES_MAX) {
            return MERGE_CUMULATOR.cumulate(allocator, earlier, received);
        }
        try {
            if (earlier.refCnt() == 1
                    && received.readableBytes() <= earlier.maxFastWritableBytes()) {
                return earlier.writeBytes(received);
            }
            ByteBuf both = allocator.heapBuffer(earlier.readableBytes() + received.readableBytes());
            both.writeBytes(earlier).writeBytes(received);
            earlier.release();
            return both;
        } finally {
            received.release();
        }
    }
}
