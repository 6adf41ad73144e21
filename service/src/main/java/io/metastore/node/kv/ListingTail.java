package io.metastore.node.kv;

import io.metastore.api.EtcdError;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.log.LimitWarning;
import io.metastore.log.LogLine;
import io.metastore.log.Occasional;
import io.metastore.mvcc.RangePiece;
import io.metastore.mvcc.RangeRest;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.Failures;
import io.metastore.node.runtime.HeldSnapshot;
import java.time.Duration;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jboss.logging.Logger;
import org.jspecify.annotations.Nullable;

/**
 * Reads the keys that the head of a {@link Listing} lacks, one piece at a time. Each piece waits
 * anew for its tenant's rate, for memory and for a worker, so many lists take turns. Confined to
 * the caller's executor.
 */
public final class ListingTail implements AutoCloseable {
    /**
     * The next keys of a response.
     *
     * @param keys has nothing but keys
     * @param endsRange whether they are the last ones of their range
     */
    public record Piece(RangeResponse keys, boolean endsRange) {}

    private static final Logger LOG = Logger.getLogger(ListingTail.class);
    private static final Occasional CUT_OFF_LINES =
            new Occasional(Duration.ofMinutes(1), System::nanoTime);

    private final KvReader reader;
    private final HeldSnapshot snapshot;
    private final Caller caller;
    private final List<Long> gapBytes = new ArrayList<>();
    private final Deque<RangeRest> unread = new ArrayDeque<>();

    /**
     * @param ranges the first piece of each range of the response
     */
    ListingTail(KvReader reader, HeldSnapshot snapshot, List<RangePiece> ranges, Caller caller) {
        this.reader = reader;
        this.snapshot = snapshot;
        this.caller = caller;
        for (RangePiece range : ranges) {
            RangeRest rest = range.rest();
            gapBytes.add(rest == null ? 0 : rest.bytes());
            if (rest != null) {
                unread.add(rest);
            }
        }
    }

    /** For each range of the head, the encoded size of the keys that it lacks. */
    public List<Long> gapBytes() {
        return List.copyOf(gapBytes);
    }

    public boolean hasNext() {
        return !unread.isEmpty();
    }

    /**
     * Reads the next piece, after the previous one has arrived.
     *
     * @return fails with COMPACTED if the {@link HeldSnapshot} had to be released and the revision
     *     is gone
     */
    public CompletionStage<Piece> next() {
        return caller.continueReading(() -> reader.nextPiece(snapshot, unread.element(), caller))
                .whenComplete((piece, failure) -> report(failure))
                .thenApply(this::arrived);
    }

    /**
     * In the middle of a message, no status reaches the client, so only the log can tell why it
     * ends.
     */
    private void report(@Nullable Throwable failure) {
        if (failure == null || snapshot.isClosed()) {
            return;
        }
        if (Failures.is(failure, EtcdError.COMPACTED)) {
            LimitWarning.PAUSED_RESPONSE.reached();
        } else if (CUT_OFF_LINES.takeTurn()) {
            LogLine.warn(
                            "a large response was cut off, which its client may report as an unexpected EOF")
                    .detail("cause", String.valueOf(Failures.cause(failure).getMessage()))
                    .to(LOG);
        }
    }

    private Piece arrived(RangePiece piece) {
        unread.remove();
        RangeRest rest = piece.rest();
        if (rest != null) {
            unread.addFirst(rest);
        }
        return new Piece(piece.response(), rest == null);
    }

    @Override
    public void close() {
        snapshot.close();
    }
}
