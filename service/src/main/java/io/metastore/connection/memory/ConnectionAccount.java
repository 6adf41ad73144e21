package io.metastore.connection.memory;

import io.metastore.connection.client.ClientShare;
import io.metastore.node.kv.MessageMemory;
import io.netty.channel.Channel;
import io.netty.util.AttributeKey;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.IntConsumer;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory that the messages of a connection use: responses that the client has not read
 * and requests that are incomplete. Updated on the connection's event loop, readable from any
 * thread.
 */
public final class ConnectionAccount implements MessageMemory.Holder {
    /** A client that transfers less than this within a certain time counts as stalled. */
    private static final long PROGRESS_BYTES = 64 << 10;

    private static final AttributeKey<ConnectionAccount> KEY =
            AttributeKey.valueOf(ConnectionAccount.class.getName());

    private final MessageMemory memory;
    private final Channel channel;
    private final LongSupplier nanoTime;
    private final MessageMemory.Reservation held;

    /** The memory of all incomplete requests of the client, on any of its connections. */
    private final AtomicLong clientRequests;

    private long requests;
    private volatile long progressNanos;
    private long moved;
    private boolean closed;
    private IntConsumer bodies = stream -> {};

    public ConnectionAccount(MessageMemory memory, Channel channel, LongSupplier nanoTime) {
        this.memory = memory;
        this.held = memory.open();
        this.channel = channel;
        this.nanoTime = nanoTime;
        this.progressNanos = nanoTime.getAsLong();
        ClientShare client = ClientShare.of(channel);
        this.clientRequests = client == null ? new AtomicLong() : client.requestBytes();
    }

    /** Counts a connection until it is closed. */
    public static ConnectionAccount open(MessageMemory memory, Channel channel) {
        var account = new ConnectionAccount(memory, channel, System::nanoTime);
        memory.add(account);
        channel.attr(KEY).set(account);
        channel.closeFuture().addListener(closed -> account.close());
        return account;
    }

    /** The account of a connection; null before its first request. */
    public static @Nullable ConnectionAccount of(Channel channel) {
        return channel.attr(KEY).get();
    }

    /**
     * @param bodies counts the parts of requests; accepts the stream of a body whose parts have all
     *     been read so far
     */
    void bodies(IntConsumer bodies) {
        this.bodies = bodies;
    }

    void bodyIsRead(int stream) {
        bodies.accept(stream);
    }

    /** Part of a request has arrived, so the client is not stalled. */
    void receive(long bytes) {
        moved += bytes;
        if (moved >= PROGRESS_BYTES) {
            progressed();
        }
        hold(bytes);
    }

    public void hold(long bytes) {
        if (closed) {
            return;
        }
        if (held.bytes() == 0) {
            progressed();
        }
        held.resize(held.bytes() + bytes);
    }

    void release(long bytes) {
        if (closed) {
            return;
        }
        moved += bytes;
        if (held.bytes() == bytes || moved >= PROGRESS_BYTES) {
            progressed();
        }
        held.resize(held.bytes() - bytes);
    }

    /** The client's incomplete requests take more memory, or less if negative. */
    void countRequests(long bytes) {
        if (!closed) {
            requests += bytes;
            clientRequests.addAndGet(bytes);
        }
    }

    /**
     * Whether there is no memory for a large request. The incomplete requests of one client take no
     * more than half of it, so that others can still send theirs.
     */
    boolean isFull() {
        return memory.usedBytes() >= memory.bytesMax()
                || clientRequests.get() >= memory.bytesMax() / 2;
    }

    /** Records that a request was rejected for that reason. */
    void refused() {
        memory.refused();
    }

    private void progressed() {
        moved = 0;
        progressNanos = nanoTime.getAsLong();
    }

    /** The released memory is reported only after the connection has closed. */
    private void close() {
        closed = true;
        clientRequests.addAndGet(-requests);
        memory.remove(this);
        held.close();
    }

    @Override
    public long heldBytes() {
        return held.bytes();
    }

    @Override
    public long progressNanos() {
        return progressNanos;
    }

    /** Closes the socket directly, because the HTTP/2 handler would wait for open streams. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if it fails
    public void drop() {
        channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
    }
}
