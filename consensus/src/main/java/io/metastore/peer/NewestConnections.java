package io.metastore.peer;

import io.netty.channel.Channel;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;

/**
 * Limits the number of connections. When there are too many, the oldest is closed and not the
 * newest: a flood of connections would otherwise keep members out. Any thread.
 */
final class NewestConnections {
    private final int max;
    private final PeerTraffic traffic;
    private final Queue<Channel> channels = new ConcurrentLinkedQueue<>();

    NewestConnections(int max, PeerTraffic traffic) {
        this.max = max;
        this.traffic = traffic;
    }

    @SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if closing fails
    void add(Channel channel) {
        channels.add(channel);
        channel.closeFuture().addListener(closed -> remove(channel));
        if (channels.size() > max) {
            Channel oldest = channels.poll();
            if (oldest != null) {
                traffic.connectionDropped();
                oldest.close();
            }
        }
    }

    void remove(Channel channel) {
        channels.remove(channel);
    }
}
