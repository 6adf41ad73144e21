package io.metastore.connection;

import io.metastore.log.LimitWarning;
import io.metastore.message.UnfinishedMessage;
import io.metastore.node.limits.MessageMemory;
import io.netty.buffer.ByteBuf;
import io.netty.channel.Channel;
import io.netty.channel.ChannelOutboundBuffer;
import io.netty.util.collection.IntObjectHashMap;
import io.netty.util.collection.IntObjectMap;
import java.util.HashSet;
import java.util.Set;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.LongSupplier;
import org.jspecify.annotations.Nullable;

/**
 * Counts the memory that the messages of a connection use: responses that the client has not read
 * and requests that are incomplete. Updated on the connection's event loop, readable from any
 * thread.
 */
final class ConnectionAccount implements MessageMemory.Holder {
    /** The stream of a request over HTTP/1.1, as Vert.x calls it. */
    static final int NO_STREAM = -1;

    /** A client that transfers less than this within a certain time counts as stalled. */
    private static final long PROGRESS_BYTES = 64 << 10;

    /**
     * An event loop that is so late may itself be why a client gets little, so any progress counts.
     */
    private static final long LATE_NANOS = 50_000_000;

    /** Incomplete requests up to this size are counted but never rejected. */
    static final int SMALL_BYTES = 16 << 10;

    private MessageMemory memory;
    private final Channel channel;
    private final LongSupplier nanoTime;
    private volatile MessageMemory.Reservation held;
    private final IntObjectMap<UnfinishedMessage> requests = new IntObjectHashMap<>();

    /** The memory of all incomplete requests of the client, on any of its connections. */
    private AtomicLong clientRequests;

    private volatile long progressNanos;
    private long moved;
    private long requestBytes;

    /** Of whole requests. They wait for the member, so their client has not stalled. */
    private volatile long servedBytes;

    /** The streams that the member does not read for now. Their client has not stalled either. */
    private final Set<Integer> paused = new HashSet<>();

    private final AtomicLong pausedBytes = new AtomicLong();
    private final AtomicLong pausedBytesOfAll;
    private final ConnectionUploads uploads;
    private boolean closed;

    ConnectionAccount(ClientConnections clients, Channel channel, AtomicLong clientRequests) {
        this.memory = clients.memory.get();
        this.held = memory.open();
        this.channel = channel;
        this.nanoTime = clients.nanoTime;
        this.clientRequests = clientRequests;
        this.pausedBytesOfAll = clients.pausedBytes;
        this.uploads = new ConnectionUploads(clients.uploads, channel, this);
    }

    ConnectionUploads uploads() {
        return uploads;
    }

    UploadQueue.Client client() {
        return new UploadQueue.Client(clientRequests, memory);
    }

    /** The incomplete message of a stream; null if it has none. */
    @Nullable UnfinishedMessage unfinished(int stream) {
        return requests.get(stream);
    }

    /** The member stops reading a request. */
    void pause(int stream) {
        if (paused.add(stream)) {
            countPaused(memoryBytes(stream));
        }
    }

    void resume(int stream) {
        if (paused.remove(stream)) {
            if (heldBytes() == 0) {
                progressed();
            }
            countPaused(-memoryBytes(stream));
        }
    }

    private void countPaused(long moreBytes) {
        pausedBytes.addAndGet(moreBytes);
        pausedBytesOfAll.addAndGet(moreBytes);
    }

    private long memoryBytes(int stream) {
        UnfinishedMessage request = requests.get(stream);
        return request == null ? 0 : request.memoryBytes();
    }

    /** Counts the connection until it is closed. */
    void open() {
        memory.add(this);
        channel.closeFuture().addListener(done -> close());
    }

    /** A proxy has named the real client, before its first request. */
    void belongTo(AtomicLong itsRequests) {
        clientRequests = itsRequests;
    }

    /** From now on, it counts in a part of the memory. */
    void moveTo(MessageMemory part) {
        if (closed) {
            return;
        }
        MessageMemory.Reservation before = held;
        MessageMemory.Reservation after = part.open();
        after.resize(before.bytes());
        memory.remove(this);
        memory.countRequests(-requestBytes);
        memory = part;
        held = after;
        part.add(this);
        part.countRequests(requestBytes);
        before.close();
    }

    /** Counts a whole request while it is served, or with a negative size its end. */
    @SuppressWarnings("NonAtomicVolatileUpdate") // Only the event loop writes.
    void serve(long bytes) {
        if (!closed) {
            count(bytes);
            servedBytes += bytes;
        }
    }

    private void count(long moreBytes) {
        requestBytes += moreBytes;
        clientRequests.addAndGet(moreBytes);
        memory.countRequests(moreBytes);
        move(moreBytes);
    }

    /** Notes a request whose body, unlike that of gRPC, is one message whatever its bytes are. */
    void expectBody(int stream) {
        requests.put(stream, new UnfinishedMessage(false));
    }

    /**
     * Counts a part of a request. The incomplete requests of one client take no more than half of
     * the memory, so that others can still send theirs.
     *
     * @return false if the request is large and there is not enough memory
     */
    boolean receive(int stream, ByteBuf data) {
        if (closed) {
            return true;
        }
        UnfinishedMessage request =
                requests.computeIfAbsent(stream, id -> new UnfinishedMessage(id != NO_STREAM));
        long before = request.memoryBytes();
        long bytes = request.add(data);
        long more = request.memoryBytes() - before;
        boolean full = memory.isFull() || clientRequests.get() >= memory.bytesMax() / 2;
        count(more);
        if (!paused.isEmpty() && paused.contains(stream)) {
            countPaused(more);
        }
        if (full && more > 0 && bytes > SMALL_BYTES) {
            LimitWarning.REQUEST_MEMORY.reached();
            memory.refused();
            end(stream);
            return false;
        }
        return true;
    }

    /** The member keeps nothing of the body so far. One with many messages is not a large one. */
    void bodyIsRead(int stream) {
        if (end(stream)) {
            expectBody(stream);
        }
    }

    /** Called when a request is complete or has been abandoned. Returns whether it was known. */
    boolean end(int stream) {
        if (!paused.isEmpty()) {
            resume(stream);
        }
        UnfinishedMessage request = requests.remove(stream);
        if (request != null) {
            count(-request.memoryBytes());
        }
        return request != null;
    }

    /** Counts a response. That is no progress of the client. */
    void hold(long bytes) {
        if (heldBytes() == 0) {
            progressed();
        }
        if (!closed) {
            held.resize(held.bytes() + bytes);
        }
    }

    /** The client has sent bytes, or taken them if negative. */
    void move(long bytes) {
        hold(bytes);
        transferred(Math.abs(bytes));
    }

    /** Notes progress that does not change the memory. */
    void transferred(long bytes) {
        moved += bytes;
        if (moved >= Math.max(PROGRESS_BYTES, heldBytes() / PROGRESS_FRACTION)) {
            progressed();
        }
    }

    private void progressed() {
        moved = 0;
        progressNanos = nanoTime.getAsLong();
    }

    /** The released memory is reported only after the connection has closed. */
    private void close() {
        closed = true;
        uploads.endAll();
        clientRequests.addAndGet(-requestBytes);
        memory.countRequests(-requestBytes);
        requests.clear();
        memory.remove(this);
        held.close();
    }

    @Override
    public long heldBytes() {
        // Requests that only begin must not keep the memory from all others.
        long excused = pausedBytesOfAll.get() <= memory.bytesMax() / 2 ? pausedBytes.get() : 0;
        return Math.max(0, held.bytes() - servedBytes - excused);
    }

    @Override
    public long progressNanos() {
        return progressNanos;
    }

    /**
     * The kernel reports room only when a third of a socket's buffer is free, which can take a
     * steady client many seconds. A write shows what it has taken so far.
     */
    @Override
    public void probe(Runnable then) {
        long askedNanos = nanoTime.getAsLong();
        channel.eventLoop()
                .execute(
                        () -> {
                            if (moved > 0 && nanoTime.getAsLong() - askedNanos > LATE_NANOS) {
                                progressed();
                            }
                            ClientSocket.forceFlush(channel);
                            // Behind the flush with which HTTP/2 fills that room.
                            channel.eventLoop().execute(then);
                        });
    }

    /** Drops the connection if something waits for a client that has stalled. */
    void dropIfStalled() {
        ChannelOutboundBuffer unsent = channel.unsafe().outboundBuffer();
        if ((heldBytes() > 0 || (unsent != null && !unsent.isEmpty())) && memory.hasStalled(this)) {
            LimitWarning.STALLED_AT_STOP.reached();
            drop();
        }
    }

    /** Closes the socket directly, because the HTTP/2 handler would wait for open streams. */
    @Override
    @SuppressWarnings("FutureReturnValueIgnored") // nothing can be done if it fails
    public void drop() {
        channel.eventLoop().execute(() -> channel.unsafe().close(channel.voidPromise()));
    }
}
