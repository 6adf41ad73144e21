package io.metastore.cli.tool.feed;

import io.metastore.continuous.Location;
import io.metastore.continuous.SegmentWriter;
import io.metastore.disk.DirectoryTree;
import io.metastore.feed.SegmentHeader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/**
 * Keeps segments on the local disk until a thread of its own has stored them, in order. When it is
 * full, the feed waits, and the cluster's history has to bridge the time.
 */
final class Spool implements SegmentWriter.Target, AutoCloseable {
    private static final long RETRY_MILLIS = 1000;

    /** Each file counts as at least this, which also limits their number. */
    private static final long FILE_BYTES_MIN = 16 * 1024;

    private record Waiting(SegmentHeader header, Path file, long bytes) {}

    private final Location location;
    private final Path directory;
    private final long bytesMax;
    private final AgentStatus status;
    private final Deque<Waiting> queue = new ArrayDeque<>();
    private final Thread thread = new Thread(this::run, "backup-spool");
    private volatile SegmentHeader stored = SegmentHeader.getDefaultInstance();
    private volatile boolean failing;
    private volatile boolean ended;

    Spool(Location location, Path work, long bytesMax, AgentStatus status) throws IOException {
        this.location = location;
        this.directory = Files.createTempDirectory(work, "spool");
        this.bytesMax = bytesMax;
        this.status = status;
        thread.setDaemon(true);
        thread.start();
    }

    @Override
    public synchronized void accept(SegmentHeader header, byte[] file) throws IOException {
        Path path = Files.write(directory.resolve(Long.toString(header.getNumber())), file);
        queue.add(new Waiting(header, path, Math.max(FILE_BYTES_MIN, file.length)));
        status.spoolBytes.addAndGet(queue.getLast().bytes());
        notifyAll();
    }

    boolean isFull() {
        return status.spoolBytes.get() >= bytesMax;
    }

    /** The last segment that this spool has stored. */
    SegmentHeader stored() {
        return stored;
    }

    /** Whether the last attempt to store a segment failed. */
    boolean isFailing() {
        return failing;
    }

    /** Whether another agent has taken the number of a segment. Nothing is stored after that. */
    boolean isOvertaken() {
        return ended;
    }

    private void run() {
        try {
            while (!ended) {
                Waiting next = first();
                try {
                    store(next);
                    failing = false;
                } catch (IOException | RuntimeException e) {
                    failing = true;
                    status.failed("store the changes", e);
                    Thread.sleep(RETRY_MILLIS);
                }
            }
        } catch (InterruptedException closed) {
            Thread.currentThread().interrupt();
        }
    }

    private synchronized Waiting first() throws InterruptedException {
        while (queue.isEmpty()) {
            wait();
        }
        return queue.getFirst();
    }

    private void store(Waiting next) throws IOException {
        boolean ours = location.store(next.header().getNumber(), Files.readAllBytes(next.file()));
        if (ours) {
            if (failing) {
                status.log("the location takes changes again");
            }
            status.writing = true;
            stored = next.header();
            status.stored(next.header());
        }
        synchronized (this) {
            ended |= !ours;
            if (queue.remove(next)) {
                status.spoolBytes.addAndGet(-next.bytes());
            }
            notifyAll();
        }
        Files.deleteIfExists(next.file());
    }

    /** Waits until everything is stored, but not for longer than this. */
    synchronized void drain(Duration patience) throws InterruptedException {
        long end = System.nanoTime() + patience.toNanos();
        while (!queue.isEmpty() && !ended && end - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, end - System.nanoTime());
        }
    }

    @Override
    public synchronized void close() throws IOException {
        ended = true;
        thread.interrupt();
        queue.clear();
        status.spoolBytes.set(0);
        status.writing = false;
        DirectoryTree.delete(directory);
    }
}
