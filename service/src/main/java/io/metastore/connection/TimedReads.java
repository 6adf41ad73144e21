package io.metastore.connection;

import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufAllocator;
import io.netty.channel.AdaptiveRecvByteBufAllocator;
import io.netty.channel.ChannelConfig;
import io.netty.util.UncheckedBooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.LongSupplier;

/**
 * Reads a connection in small pieces, until its time in this turn of the event loop is over. A
 * piece may have hundreds of small requests, or only a part of a pod. So pieces get smaller while a
 * single one takes longer than a turn.
 *
 * <p>The first turn in which a connection sends much ends as soon as that is known. It has not
 * waited among the {@link BusyConnections} yet, and ten new ones would each take their whole time
 * in one turn. Event loop.
 */
final class TimedReads extends AdaptiveRecvByteBufAllocator {
    private static final int PIECE_BYTES_MIN = 2 << 10;
    private static final int PIECE_BYTES_MAX = 16 << 10;
    private static final int PIECES_MAX = 32;
    private static final long TURN_NANOS = 2_000_000;

    private final LongSupplier nanoTime;
    private final LongConsumer busy;

    /**
     * @param busy is called after each turn in which the connection has read much, with the
     *     nanoseconds that its next one is expected to take
     */
    TimedReads(LongSupplier nanoTime, LongConsumer busy) {
        super(PIECE_BYTES_MIN, PIECE_BYTES_MIN, PIECE_BYTES_MAX);
        maxMessagesPerRead(PIECES_MAX);
        this.nanoTime = nanoTime;
        this.busy = busy;
    }

    @Override
    @SuppressWarnings("deprecation") // Netty's own signature
    public Handle newHandle() {
        return new TimedHandle((ExtendedHandle) super.newHandle());
    }

    /** The transport epoll accepts only an {@code ExtendedHandle}. */
    @SuppressWarnings("deprecation") // Netty's own signature
    private final class TimedHandle extends DelegatingHandle implements ExtendedHandle {
        private final ExtendedHandle adaptive;
        private long startNanos;
        private long pieceStartNanos;
        private long bytes;
        private int pieceBytesMax = PIECE_BYTES_MAX;
        private boolean wasBusy;

        TimedHandle(ExtendedHandle adaptive) {
            super(adaptive);
            this.adaptive = adaptive;
        }

        @Override
        public void reset(ChannelConfig config) {
            startNanos = nanoTime.getAsLong();
            pieceStartNanos = startNanos;
            bytes = 0;
            super.reset(config);
        }

        @Override
        public int guess() {
            return Math.min(super.guess(), pieceBytesMax);
        }

        @Override
        public ByteBuf allocate(ByteBufAllocator allocator) {
            return allocator.ioBuffer(guess());
        }

        @Override
        public void lastBytesRead(int pieceBytes) {
            bytes += pieceBytes;
            super.lastBytesRead(pieceBytes);
        }

        @Override
        public void readComplete() {
            super.readComplete();
            if (hasReadMuch()) {
                busy.accept(wasBusy ? nanoTime.getAsLong() - startNanos : TURN_NANOS);
                wasBusy = true;
            }
        }

        @Override
        public boolean continueReading() {
            return turnGoesOn() && adaptive.continueReading();
        }

        @Override
        public boolean continueReading(UncheckedBooleanSupplier mayHaveMore) {
            return turnGoesOn() && adaptive.continueReading(mayHaveMore);
        }

        /** Called after each piece. */
        private boolean turnGoesOn() {
            long now = nanoTime.getAsLong();
            resizePieces(now - pieceStartNanos);
            pieceStartNanos = now;
            return (wasBusy || !hasReadMuch()) && now - startNanos < TURN_NANOS;
        }

        /** In bytes, because a pause of the process can make any turn long. */
        private boolean hasReadMuch() {
            return bytes >= pieceBytesMax;
        }

        private void resizePieces(long pieceNanos) {
            if (pieceNanos > TURN_NANOS) {
                pieceBytesMax = Math.max(PIECE_BYTES_MIN, pieceBytesMax / 2);
            } else if (pieceNanos < TURN_NANOS / 2) {
                pieceBytesMax = Math.min(PIECE_BYTES_MAX, pieceBytesMax * 2);
            }
        }
    }
}
