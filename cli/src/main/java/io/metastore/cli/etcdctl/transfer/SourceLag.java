package io.metastore.cli.etcdctl.transfer;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.concurrent.TimeUnit;

/** How far a copy is behind its source. Any thread. */
final class SourceLag {
    /** With one observation per second, this is an hour. */
    private static final int OBSERVATIONS_MAX = 3600;

    private record Observation(long revision, long nanos) {}

    /** When the source had revisions that are not copied yet, the oldest first. */
    private final Deque<Observation> ahead = new ArrayDeque<>();

    private long copied;

    /**
     * The source has this revision.
     *
     * @param nanos the time of {@link System#nanoTime}
     */
    synchronized void observe(long revision, long nanos) {
        long known = ahead.isEmpty() ? copied : ahead.getLast().revision;
        if (revision <= known) {
            return;
        }
        if (ahead.size() == OBSERVATIONS_MAX) {
            // The first one tells the delay, the last one the number of revisions.
            ahead.removeLast();
        }
        ahead.add(new Observation(revision, nanos));
    }

    /** Everything up to this revision is copied. */
    synchronized void copied(long revision) {
        copied = Math.max(copied, revision);
        while (!ahead.isEmpty() && ahead.getFirst().revision <= copied) {
            ahead.removeFirst();
        }
    }

    synchronized String text(long nanos) {
        if (ahead.isEmpty()) {
            return "up to date at revision " + copied;
        }
        return "%d revisions and %d s behind"
                .formatted(
                        ahead.getLast().revision - copied,
                        TimeUnit.NANOSECONDS.toSeconds(nanos - ahead.getFirst().nanos));
    }
}
