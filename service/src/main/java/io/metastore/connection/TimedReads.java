package io.metastore.connection;

import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelConfig;
import java.util.function.LongSupplier;

/**
 * Reads a connection in small pieces, until its time in this turn of the event loop is over. A
 * piece may have hundreds of small requests, or only a part of a pod. Event loop.
 */
final class TimedReads extends AdaptiveRecvByteBufAllocator {
    private static final int PIECE_BYTES_MIN = 2 << 10;
    private static final int PIECE_BYTES_MAX = 16 << 10;
    private static final int PIECES_MAX = 32;
    private static final long TURN_NANOS = 2_000_000;

    private final LongSupplier nanoTime;

    TimedReads(LongSupplier nanoTime) {
        super(PIECE_BYTES_MIN, PIECE_BYTES_MIN, PIECE_BYTES_MAX);
        maxMessagesPerRead(PIECES_MAX);
        this.nanoTime = nanoTime;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's own signature
    public Handle newHandle() {
        return new DelegatingHandle(super.newHandle()) {
            private long startNanos;

            @Override
            public void reset(ChannelConfig config) {
                startNanos = nanoTime.getAsLong();
                super.reset(config);
            }

            @Override
            public boolean continueReading() {
                return super.continueReading() && nanoTime.getAsLong() - startNanos < TURN_NANOS;
            }
        };
    }
}
