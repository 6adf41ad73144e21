package io.metastore.watch;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.mvcc.row.KeyRange;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;

/**
 * Finds the values of all key ranges that contain a key. Single keys are in a hash map, other
 * ranges in an interval tree, so ranges that do not match add next to nothing to the cost of a
 * lookup.
 *
 * <p>Not safe for concurrent use.
 */
final class RangeIndex<T> {
    private final Map<ByteString, Set<T>> singleKeys = new HashMap<>();
    private final IntervalTree<T> intervals = new IntervalTree<>();
    private long visits;

    void add(KeyRange range, T value) {
        if (range.isSingle()) {
            singleKeys.computeIfAbsent(key(range), key -> new LinkedHashSet<>()).add(value);
        } else {
            intervals.add(range, value);
        }
    }

    void remove(KeyRange range, T value) {
        if (!range.isSingle()) {
            intervals.remove(range, value);
            return;
        }
        Set<T> values = singleKeys.get(key(range));
        if (values != null && values.remove(value) && values.isEmpty()) {
            singleKeys.remove(key(range));
        }
    }

    /**
     * Passes each value whose range contains {@code key} to the consumer, which must not change the
     * index.
     */
    void forEachMatch(ByteString key, Consumer<? super T> consumer) {
        Set<T> exact = singleKeys.isEmpty() ? null : singleKeys.get(key);
        if (exact != null) {
            visits += exact.size();
            exact.forEach(consumer);
        }
        if (!intervals.isEmpty()) {
            intervals.forEachMatch(key, consumer);
        }
    }

    /** All values, in no particular order. */
    List<T> values() {
        List<T> values = new ArrayList<>(intervals.values());
        singleKeys.values().forEach(values::addAll);
        return values;
    }

    /** The number of values and tree nodes that all lookups have visited. */
    long visits() {
        return visits + intervals.visits();
    }

    private static ByteString key(KeyRange single) {
        return UnsafeByteOperations.unsafeWrap(single.from());
    }
}
