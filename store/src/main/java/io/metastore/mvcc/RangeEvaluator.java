package io.metastore.mvcc;

import com.google.protobuf.CodedOutputStream;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.mvcc.row.KeyRange;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;
import org.jspecify.annotations.Nullable;

/**
 * Reads one piece of the response to a range request, from the versions of one revision.
 *
 * <p>Most responses are a single piece. If the budget is spent earlier, the scan for the first
 * piece goes on without reading values. It finds the count and the size of the {@link RangeRest},
 * because a message of gRPC begins with its length.
 *
 * <p>In key order, a later piece continues behind the last key. In any other order, each piece
 * passes over all keys and selects those that come next, so that nothing is kept in between. Used
 * once, by one thread.
 */
final class RangeEvaluator {
    /** These passes occupy a thread without a pause. The last one takes all that is left. */
    private static final int SIZING_PASSES_MAX = 32;

    private final Versions versions;
    private final RangeRequest request;
    private final KeyRange range;
    private final PieceBudget budget;
    private final RangeResponse.Builder response = RangeResponse.newBuilder();

    /** The keys that the last scan has passed, and those of them that the filters accept. */
    private long seen;

    private long accepted;

    /** The encoded size of the keys in this piece, and of those that follow it. */
    private long pieceBytes;

    private long restBytes;

    RangeEvaluator(Versions versions, RangeRequest request, PieceBudget budget) {
        this.versions = versions;
        this.request = request;
        this.budget = budget;
        range = KeyRange.of(request.getKey(), request.getRangeEnd());
    }

    /** Returns the whole response without a header. */
    static RangeResponse evaluate(Versions versions, RangeRequest request, AnswerRoom room) {
        return new RangeEvaluator(versions, request, PieceBudget.whole(room))
                .first(request.getRevision(), versions::count)
                .response();
    }

    /** The number of keys after which the scan can stop; 0 if it may have to read all of them. */
    static long scanMax(RangeRequest request) {
        boolean bounded = request.getLimit() > 0 && request.getLimit() < Long.MAX_VALUE;
        return bounded && !RangeFilter.isSet(request) && RangeOrder.scanMayStop(request)
                ? request.getLimit() + 1
                : 0;
    }

    /**
     * @param revision that of the versions
     * @param counter counts the keys of a range that the scan has not read to its end
     */
    RangePiece first(long revision, ToLongFunction<KeyRange> counter) {
        if (request.getCountOnly()) {
            return new RangePiece(response.setCount(versions.count(range)).build(), null);
        }
        long limit = request.getLimit() > 0 ? request.getLimit() : Long.MAX_VALUE;
        Comparator<KeyValue> order = RangeOrder.comparator(request);
        if (order == null) {
            beginInKeyOrder(limit);
        } else {
            beginSorted(order, limit);
        }
        boolean more = accepted > limit;
        boolean stoppedEarly = more && (order == null || scanMax(request) > 0);
        response.setMore(more).setCount(stoppedEarly ? counter.applyAsLong(range) : seen);
        return piece(revision, Math.min(accepted, limit));
    }

    RangePiece next(RangeRest rest) {
        Comparator<KeyValue> order = RangeOrder.comparator(request);
        if (order == null) {
            scan(
                    behind(rest.after()),
                    !request.getKeysOnly(),
                    stored -> {
                        // A later piece is only read when its client is ready for it.
                        add(stored.peek());
                        return accepted < rest.keys() && !budget.isSpent();
                    });
        } else {
            addSorted(select(order, rest.after(), rest.keys(), budget));
        }
        restBytes = rest.bytes() - pieceBytes;
        boolean isLast = response.getKvsCount() == rest.keys();
        if (pieceBytes == 0 || (isLast ? restBytes != 0 : restBytes <= 0)) {
            throw new IllegalStateException(
                    "%d keys with %d bytes were left of a range, but a piece has %d with %d"
                            .formatted(
                                    rest.keys(), rest.bytes(), response.getKvsCount(), pieceBytes));
        }
        return piece(request.getRevision(), rest.keys());
    }

    /**
     * @param keys those of this piece and of all later ones
     */
    private RangePiece piece(long revision, long keys) {
        int own = response.getKvsCount();
        if (own == keys) {
            return new RangePiece(response.build(), null);
        }
        KeyValue last = own == 0 ? null : Projection.withoutValue(response.getKvs(own - 1));
        RangeRequest pinned = request.toBuilder().setRevision(revision).build();
        return new RangePiece(response.build(), new RangeRest(pinned, last, keys - own, restBytes));
    }

    private void beginInKeyOrder(long limit) {
        scan(
                range,
                !request.getKeysOnly(),
                stored -> {
                    if (accepted > limit) {
                        return false;
                    }
                    if (budget.isSpent()) {
                        restBytes += fieldBytes(stored.bytes());
                    } else {
                        add(stored.read());
                    }
                    return true;
                });
    }

    private KeyRange behind(@Nullable KeyValue last) {
        if (last == null) {
            return range;
        }
        return RangeOrder.direction(request) == Direction.FORWARD
                ? range.after(last.getKey())
                : range.before(last.getKey().toByteArray());
    }

    private void beginSorted(Comparator<KeyValue> order, long limit) {
        addSorted(select(order, null, limit, budget));
        if (response.getKvsCount() == Math.min(accepted, limit)) {
            return;
        }
        restBytes = -pieceBytes;
        if (accepted <= limit) {
            // All keys are in the response, and its size does not depend on their order.
            scan(
                    range,
                    !request.getKeysOnly(),
                    stored -> {
                        restBytes += fieldBytes(stored.bytes());
                        return true;
                    });
        } else {
            restBytes += sizeOfFirst(order, limit);
        }
    }

    /** The encoded size of the first keys in the order. The range has more than these. */
    private long sizeOfFirst(Comparator<KeyValue> order, long keys) {
        long bytes = 0;
        long left = keys;
        KeyValue last = null;
        for (int pass = 1; left > 0; pass++) {
            PieceBudget memory =
                    pass < SIZING_PASSES_MAX ? budget : PieceBudget.whole(budget.room());
            for (KeyValue selected : select(order, last, left, memory)) {
                bytes += fieldBytes(shown(selected).getSerializedSize());
                last = selected;
                left--;
            }
        }
        return bytes;
    }

    /** The next versions in the order. They have their values only if the order needs them. */
    private List<KeyValue> select(
            Comparator<KeyValue> order,
            @Nullable KeyValue after,
            long keysMax,
            PieceBudget memory) {
        KeyValue bound = after != null && sortsByValue() ? withValue(after) : after;
        var selection = new SortedSelection(order, keysMax, memory);
        long seenMax = scanMax(request);
        scan(
                range,
                sortsByValue(),
                stored -> {
                    KeyValue version = stored.read();
                    if (bound == null || order.compare(version, bound) > 0) {
                        selection.offer(version);
                    }
                    return seen != seenMax;
                });
        return selection.finish();
    }

    private void addSorted(List<KeyValue> selected) {
        for (int i = 0; i < selected.size() && !budget.isSpent(); i++) {
            add(shown(selected.get(i)));
        }
    }

    /** A selected version as the response has it. */
    private KeyValue shown(KeyValue selected) {
        if (sortsByValue()) {
            return request.getKeysOnly() ? Projection.withoutValue(selected) : selected;
        }
        return request.getKeysOnly() ? selected : withValue(selected);
    }

    private boolean sortsByValue() {
        return request.getSortTarget() == SortTarget.VALUE;
    }

    private KeyValue withValue(KeyValue version) {
        return Objects.requireNonNull(versions.get(version.getKey()));
    }

    /** Visits the versions that the filters accept, and counts them. */
    private void scan(KeyRange keys, boolean values, Predicate<StoredVersion> visitor) {
        boolean filtered = RangeFilter.isSet(request);
        seen = 0;
        accepted = 0;
        versions.scan(
                keys,
                RangeOrder.direction(request),
                values,
                stored -> {
                    seen++;
                    if (filtered && !RangeFilter.accepts(request, stored.read())) {
                        return true;
                    }
                    accepted++;
                    return visitor.test(stored);
                });
    }

    private void add(KeyValue version) {
        budget.take(version);
        response.addKvs(version);
        pieceBytes += fieldBytes(version.getSerializedSize());
    }

    /** What a version of this size adds to an encoded response. */
    private static int fieldBytes(int versionBytes) {
        return CodedOutputStream.computeUInt32Size(RangeResponse.KVS_FIELD_NUMBER, versionBytes)
                + versionBytes;
    }
}
