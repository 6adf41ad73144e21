package io.metastore.connection;

import io.metastore.node.kv.MessageMemory;
import io.metastore.node.replication.ProposalLimits;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes large requests wait at their clients while others are being received and written.
 *
 * <p>A client that puts 100 values of 1 MiB at once would exceed the memory for messages and the
 * queue of writes on a small member, and most of its puts would be rejected. So a request that is
 * larger than {@link #FREE_BYTES} needs a turn before the member reads the rest of it. Clients get
 * their turns in rotation.
 *
 * <p>A turn ends with its request, or after {@link #TURN_MILLIS_MAX}, so a client that stops
 * sending blocks nobody. This queue only paces requests. {@link ConnectionAccount} counts their
 * memory, and rejects what does not fit. Any thread.
 */
final class UploadQueue {
    /** What a request may send without a turn: the window that HTTP/2 gives a new stream. */
    static final int FREE_BYTES = Http2CodecUtil.DEFAULT_WINDOW_SIZE;

    static final long TURN_MILLIS_MAX = 3_000;

    /** One client's turns take one of so many parts of its tenant's memory for messages. */
    private static final int CLIENT_PARTS = 8;

    /**
     * One IP address in one tenant.
     *
     * @param address the same object for all connections from there
     */
    record Client(Object address, MessageMemory memory) {}

    /** One large request. Its owner must close it. */
    final class Upload implements AutoCloseable {
        private final Client client;
        private final long bytes;
        private final Runnable begin;

        private Upload(Client client, long bytes, Runnable begin) {
            this.client = client;
            this.bytes = bytes;
            this.begin = begin;
        }

        /** Ends its turn, or its wait. May be called more than once. */
        @Override
        public void close() {
            remove(this);
            beginNext();
        }
    }

    private static final class Line {
        final Set<Upload> waiting = new LinkedHashSet<>();
        final Set<Upload> running = new HashSet<>();
        long runningBytes;
    }

    /** The client that has waited longest for a turn comes first. */
    private final Map<Client, Line> lines = new LinkedHashMap<>();

    private long runningBytes;
    private int waiting;

    synchronized int waiting() {
        return waiting;
    }

    /**
     * @param begin runs on any thread when it is the request's turn, perhaps before this returns
     */
    Upload add(Client client, long bytes, Runnable begin) {
        // A client may announce any size.
        var upload = new Upload(client, Math.min(bytes, clientBytesMax(client)), begin);
        synchronized (this) {
            lines.computeIfAbsent(client, first -> new Line()).waiting.add(upload);
            waiting++;
        }
        beginNext();
        return upload;
    }

    private void beginNext() {
        for (Upload next = takeNext(); next != null; next = takeNext()) {
            next.begin.run();
        }
    }

    private synchronized @Nullable Upload takeNext() {
        Line line = lines.values().stream().filter(this::mayBegin).findFirst().orElse(null);
        if (line == null) {
            return null;
        }
        Upload upload = line.waiting.iterator().next();
        line.waiting.remove(upload);
        waiting--;
        line.running.add(upload);
        line.runningBytes += upload.bytes;
        runningBytes += upload.bytes;
        lines.remove(upload.client);
        lines.put(upload.client, line);
        return upload;
    }

    /** All turns fit into the queue of writes, and half of that is for clients that have none. */
    private boolean mayBegin(Line line) {
        if (line.waiting.isEmpty()) {
            return false;
        }
        Upload upload = line.waiting.iterator().next();
        long bytesMax = bytesMax(upload.client);
        return line.running.isEmpty()
                ? runningBytes + upload.bytes <= bytesMax
                : runningBytes + upload.bytes <= bytesMax / 2
                        && line.runningBytes + upload.bytes <= clientBytesMax(upload.client);
    }

    private synchronized void remove(Upload upload) {
        Line line = lines.get(upload.client);
        if (line == null) {
            return;
        }
        if (line.waiting.remove(upload)) {
            waiting--;
        } else if (line.running.remove(upload)) {
            line.runningBytes -= upload.bytes;
            runningBytes -= upload.bytes;
        }
        if (line.waiting.isEmpty() && line.running.isEmpty()) {
            lines.remove(upload.client);
        }
    }

    /** Leaves a quarter of the queue to small writes. */
    private static long bytesMax(Client client) {
        return ProposalLimits.queueBytes(client.memory().bytesMax()) / 4 * 3;
    }

    private static long clientBytesMax(Client client) {
        return Math.min(client.memory().shareBytes() / CLIENT_PARTS, bytesMax(client) / 3);
    }
}
