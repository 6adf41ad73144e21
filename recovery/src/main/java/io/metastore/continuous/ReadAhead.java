package io.metastore.continuous;

import io.metastore.feed.Changes;
import io.metastore.jdk.Threads;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.FutureTask;
import org.jspecify.annotations.Nullable;

/**
 * Reads consecutive segments. While the caller replays one, another thread fetches, decrypts and
 * unpacks the next. Damage shows only when its segment is asked for. Used by one thread.
 */
final class ReadAhead implements AutoCloseable {
    record Unpacked(Segment segment, List<Changes> steps) {}

    private final Location location;
    private final long last;
    private long number;
    private @Nullable FutureTask<Unpacked> ahead;

    /**
     * Begins with the segment {@code first}.
     *
     * @param last segments after this one are only read when they are asked for
     */
    ReadAhead(Location location, long first, long last) {
        this.location = location;
        this.number = first;
        this.last = last;
    }

    Unpacked next() throws IOException {
        Unpacked next = ahead == null ? read(number) : await(ahead);
        ahead = ++number <= last ? start(number) : null;
        return next;
    }

    private FutureTask<Unpacked> start(long wanted) {
        var task = new FutureTask<>(() -> read(wanted));
        Threads.start("backup-read-ahead", task);
        return task;
    }

    private Unpacked read(long wanted) throws IOException {
        Segment segment = location.segment(wanted);
        try {
            return new Unpacked(segment, segment.changes());
        } catch (IOException e) {
            throw location.damage(
                    Location.segmentName(wanted), "cannot be replayed: " + e.getMessage());
        }
    }

    private static Unpacked await(FutureTask<Unpacked> task) throws IOException {
        try {
            return task.get();
        } catch (ExecutionException e) {
            if (e.getCause() instanceof IOException cause) {
                throw cause;
            }
            throw e.getCause() instanceof RuntimeException cause
                    ? cause
                    : new IllegalStateException("cannot read a segment", e.getCause());
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", e);
        }
    }

    @Override
    public void close() {
        if (ahead != null) {
            ahead.cancel(true);
        }
    }
}
