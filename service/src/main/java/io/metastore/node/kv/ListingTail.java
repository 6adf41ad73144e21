package io.metastore.node.kv;

import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.mvcc.RangePiece;
import io.metastore.mvcc.RangeRest;
import io.metastore.node.access.Caller;
import io.metastore.node.runtime.HeldSnapshot;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.concurrent.CompletionStage;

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
                .thenApply(this::arrived);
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
