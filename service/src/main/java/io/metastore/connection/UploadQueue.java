package io.metastore.connection;

import io.metastore.node.limits.MessageMemory;
import io.metastore.node.replication.ProposalLimits;
import io.netty.handler.codec.http2.Http2CodecUtil;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * Makes large requests wait at their clients while others are being received and written.
 *
 * <p>A client that puts 100 values of 1 MiB at once would exceed the memory for messages and the
 * queue of writes on a small member, and most of its puts would be rejected. So a request that is
 * larger than {@link #FREE_BYTES} needs a turn before the member reads the rest of it. Connections
 * get their turns in rotation.
 *
 * <p>A turn ends with its request, or after {@link #TURN_MILLIS_MAX}, and a connection gets only
 * half of its client's turns. So one that stops sending blocks nobody. This queue only paces
 * requests. {@link ConnectionAccount} counts their memory, and rejects what does not fit. Any
 * thread.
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

    /** The large requests of one connection. Guarded by the queue. */
    static final class Line {
        private final Set<Upload> waiting = new LinkedHashSet<>();
        private long runningBytes;
    }

    /** One large request. Its owner must close it. */
    final class Upload implements AutoCloseable {
        private final Client client;
        private final Line line;
        private final long bytes;
        private final Runnable begin;
        private boolean running;

        private Upload(Client client, Line line, long bytes, Runnable begin) {
            this.client = client;
            this.line = line;
            this.bytes = bytes;
            this.begin = begin;
        }

        /** Ends its turn, or its wait. May be called more than once. */
        @Override
        public void close() {
            if (remove(this)) {
                beginNext();
            }
        }
    }

    /** The lines in which requests wait. The one that has waited longest for a turn comes first. */
    private final Set<Line> lines = new LinkedHashSet<>();

    private final Map<Client, Long> runningBytesByClient = new HashMap<>();
    private long runningBytes;

    synchronized int waiting() {
        return lines.stream().mapToInt(line -> line.waiting.size()).sum();
    }

    /**
     * Queues a request. {@code begin} runs on any thread when it is its turn, perhaps before this
     * returns.
     */
    Upload add(Client client, Line line, long bytes, Runnable begin) {
        // A client may announce any size.
        var upload = new Upload(client, line, Math.min(bytes, lineBytesMax(client)), begin);
        boolean first;
        synchronized (this) {
            line.waiting.add(upload);
            first = lines.add(line);
        }
        // The search passes all lines, and looks only at the first request of each.
        if (first) {
            beginNext();
        }
        return upload;
    }

    private void beginNext() {
        for (Upload next = takeNext(); next != null; next = takeNext()) {
            next.begin.run();
        }
    }

    private synchronized @Nullable Upload takeNext() {
        Upload next =
                lines.stream()
                        .map(line -> line.waiting.iterator().next())
                        .filter(this::mayBegin)
                        .findFirst()
                        .orElse(null);
        if (next != null) {
            next.line.waiting.remove(next);
            lines.remove(next.line);
            if (!next.line.waiting.isEmpty()) {
                lines.add(next.line);
            }
            setRunning(next, true);
        }
        return next;
    }

    /**
     * All turns fit into the queue of writes, and half of that is for clients that have none. The
     * size of the request plays no part, or smaller ones could overtake it for ever.
     */
    private boolean mayBegin(Upload upload) {
        Client client = upload.client;
        long ofClient = runningBytesByClient.getOrDefault(client, 0L);
        if (ofClient == 0) {
            return runningBytes <= bytesMax(client);
        }
        return runningBytes < bytesMax(client) / 2
                && ofClient < clientBytesMax(client)
                && upload.line.runningBytes < lineBytesMax(client);
    }

    /** Returns whether it had a turn. */
    private synchronized boolean remove(Upload upload) {
        if (upload.running) {
            setRunning(upload, false);
            return true;
        }
        if (upload.line.waiting.remove(upload) && upload.line.waiting.isEmpty()) {
            lines.remove(upload.line);
        }
        return false;
    }

    private void setRunning(Upload upload, boolean running) {
        long more = running ? upload.bytes : -upload.bytes;
        upload.running = running;
        upload.line.runningBytes += more;
        runningBytes += more;
        runningBytesByClient.merge(upload.client, more, Long::sum);
        runningBytesByClient.remove(upload.client, 0L);
    }

    /** Leaves about a quarter of the queue to small writes. */
    private static long bytesMax(Client client) {
        return ProposalLimits.queueBytes(client.memory().bytesMax()) / 4 * 3;
    }

    private static long clientBytesMax(Client client) {
        return Math.min(client.memory().shareBytes() / CLIENT_PARTS, bytesMax(client) / 3);
    }

    private static long lineBytesMax(Client client) {
        return clientBytesMax(client) / 2;
    }
}
