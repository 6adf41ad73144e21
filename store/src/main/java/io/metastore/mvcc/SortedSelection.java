package io.metastore.mvcc;

import io.metastore.api.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.PriorityQueue;
import org.jspecify.annotations.Nullable;

/**
 * Finds the first versions in a sort order with one pass over them, and keeps only so many. Used by
 * one thread.
 *
 * <p>Invariant: it has exactly the versions that it was offered and that sort before all those that
 * it has dropped.
 */
final class SortedSelection {
    private final Comparator<KeyValue> order;
    private final long keysMax;
    private final long bytesMax;
    private final AnswerRoom room;

    /** The last in the order is at the head. */
    private final PriorityQueue<KeyValue> kept;

    private long bytes;
    private @Nullable KeyValue firstDropped;

    SortedSelection(Comparator<KeyValue> order, long keysMax, PieceBudget budget) {
        this.order = order;
        this.keysMax = keysMax;
        bytesMax = budget.bytesMax();
        room = budget.room();
        kept = new PriorityQueue<>(order.reversed());
    }

    void offer(KeyValue version) {
        if (firstDropped != null && order.compare(version, firstDropped) > 0) {
            return;
        }
        count(PieceBudget.bytes(version));
        kept.add(version);
        while (kept.size() > keysMax || (bytes > bytesMax && kept.size() > 1)) {
            firstDropped = kept.remove();
            count(-PieceBudget.bytes(firstDropped));
        }
    }

    /** Returns what it has kept, in order, and gives the room back for the caller to take. */
    List<KeyValue> finish() {
        count(-bytes);
        List<KeyValue> sorted = new ArrayList<>(kept);
        sorted.sort(order);
        return sorted;
    }

    private void count(long moreBytes) {
        room.take(moreBytes);
        bytes += moreBytes;
    }
}
