package io.metastore.connection;

import io.metastore.node.kv.MessageMemory;
import io.metastore.node.limits.TenantProposer;
import io.netty.buffer.Unpooled;
import io.netty.channel.Channel;
import io.netty.channel.ChannelHandlerContext;
import io.netty.handler.codec.http2.Http2ConnectionHandler;
import io.netty.handler.codec.http2.Http2Error;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;

/** The connections of one tenant's own clients. Any thread. */
public final class TenantConnections {
    /** Time in which a refused client can read the reason. */
    private static final long REFUSED_MILLIS = 1000;

    /** Time in which calls may finish. They may have to wait for a rate first. */
    private static final long FINISHING_MILLIS = 5000;

    private final ClientConnections clients;
    private final Set<Channel> open = ConcurrentHashMap.newKeySet();
    private final AtomicInteger count;

    /**
     * @param count is kept at the number of the connections
     */
    public TenantConnections(ClientConnections clients, AtomicInteger count) {
        this.clients = clients;
        this.count = count;
    }

    /**
     * Returns false if there are too many, by the tenant's limit or by its share of the member's.
     */
    public boolean add(Channel channel, long max) {
        if (open.contains(channel)) {
            return true;
        }
        if (count.incrementAndGet()
                > Math.min(
                        max,
                        Math.max(1, clients.limits().connectionsMax() / TenantProposer.SHARES))) {
            count.decrementAndGet();
            return false;
        }
        open.add(channel);
        channel.closeFuture()
                .addListener(
                        closed -> {
                            open.remove(channel);
                            count.decrementAndGet();
                        });
        return true;
    }

    /**
     * Whether they have their whole share of the open calls, or of the memory for messages. Cheap
     * while the member has room.
     */
    public boolean haveTheirShare() {
        int calls = clients.limits().openCallsMax() / TenantProposer.SHARES;
        MessageMemory memory = clients.memory.get();
        long bytes = memory.bytesMax() / TenantProposer.SHARES;
        return (clients.openCalls() > calls
                        && open.stream().mapToLong(TenantConnections::calls).sum() > calls)
                || (memory.usedBytes() > bytes
                        && open.stream().mapToLong(ClientPipeline::heldBytes).sum() > bytes);
    }

    /** Another event loop may be changing it, so it is an estimate. */
    private static long calls(Channel channel) {
        Http2ConnectionHandler http2 = channel.pipeline().get(Http2ConnectionHandler.class);
        return http2 == null ? 0 : http2.connection().numActiveStreams();
    }

    public boolean contains(Channel channel) {
        return open.contains(channel);
    }

    /**
     * Asks their clients to leave, without failing their calls.
     *
     * @param told runs when all have been asked
     */
    public void sendAway(Runnable told) {
        List<Channel> all = List.copyOf(open);
        var left = new AtomicInteger(all.size());
        for (Channel channel : all) {
            channel.eventLoop()
                    .execute(
                            () -> {
                                sendAway(channel);
                                if (left.decrementAndGet() == 0) {
                                    told.run();
                                }
                            });
        }
    }

    /**
     * Leaves it to the client to close. Otherwise its next frame would cause a reset, and a
     * balancer would drop the last responses. Event loop of the connection.
     */
    public static void sendAway(Channel channel) {
        ChannelHandlerContext context = channel.pipeline().context(Http2ConnectionHandler.class);
        if (context == null) {
            ClientConnections.dismiss(channel, FINISHING_MILLIS);
        } else if (context.handler() instanceof Http2ConnectionHandler http2
                && !http2.connection().goAwaySent()) {
            var unused =
                    http2.goAway(
                            context,
                            http2.connection().remote().lastStreamCreated(),
                            Http2Error.NO_ERROR.code(),
                            Unpooled.EMPTY_BUFFER,
                            context.newPromise());
            context.flush();
        }
        dropAfter(channel, FINISHING_MILLIS);
    }

    /** Closes them at once, with all their calls. */
    public void close() {
        open.forEach(ClientPipeline::drop);
    }

    /** Closes a connection whose client is being told why. */
    public static void dismiss(Channel channel) {
        dropAfter(channel, REFUSED_MILLIS);
    }

    private static void dropAfter(Channel channel, long millis) {
        var unused =
                channel.eventLoop()
                        .schedule(
                                () -> ClientPipeline.drop(channel), millis, TimeUnit.MILLISECONDS);
    }
}
