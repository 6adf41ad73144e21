package io.metastore.peer;

import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import org.jspecify.annotations.Nullable;

/**
 * Measures for how long nothing has moved on a connection. Bytes that arrive count as movement. So
 * does a large message that is leaving piece by piece, because an answer to it cannot come earlier.
 * Small messages that are sent immediately do not count: the socket accepts them even if the other
 * end is gone. Used by the connection's thread alone.
 */
final class Silence {
    private final Channel channel;
    private final FrameReader reader;
    private long movedNanos = System.nanoTime();
    private @Nullable Object leaving;
    private long leftBytes;

    Silence(Channel channel) {
        this.channel = channel;
        this.reader = channel.pipeline().get(FrameReader.class);
    }

    /** Must be called regularly, because it compares what is leaving with the last time. */
    @SuppressWarnings("ReferenceEquality")
    long nanos(long nowNanos) {
        ChannelOutboundBuffer buffer = channel.unsafe().outboundBuffer();
        Object message = buffer == null ? null : buffer.current();
        long bytes = message == null ? 0 : buffer.currentProgress();
        if (message != null && (message != leaving || bytes != leftBytes)) {
            movedNanos = nowNanos;
        }
        leaving = message;
        leftBytes = bytes;
        return Math.min(nowNanos - movedNanos, nowNanos - reader.receivedNanos());
    }
}
