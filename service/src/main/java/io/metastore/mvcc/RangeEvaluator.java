package io.metastore.mvcc;

import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import java.util.function.Predicate;
import java.util.function.ToLongFunction;

/**
 * Evaluates a range request on the versions of one revision:
 *
 * <ol>
 *   <li>Scan. If the scan order is the requested order, stop one key after the limit; otherwise
 *       read all keys. Keep only the {@link WantedVersions}.
 *   <li>Sort.
 *   <li>Apply the limit and set {@code more}.
 *   <li>Count all keys, regardless of limit and filters.
 * </ol>
 */
final class RangeEvaluator {
    private RangeEvaluator() {}

    /** Returns the response without a header. */
    static RangeResponse evaluate(Versions versions, RangeRequest request, AnswerRoom room) {
        return evaluate(versions, request, room, versions::count);
    }

    /**
     * @param counter counts the keys of a range that the scan has not read to its end
     */
    static RangeResponse evaluate(
            Versions versions,
            RangeRequest request,
            AnswerRoom room,
            ToLongFunction<KeyRange> counter) {
        KeyRange range = KeyRange.of(request.getKey(), request.getRangeEnd());
        if (request.getCountOnly()) {
            return RangeResponse.newBuilder().setCount(versions.count(range)).build();
        }
        long max = scanMax(request);
        WantedVersions wanted = new WantedVersions(request, room);
        Predicate<KeyValue> visitor = version -> wanted.add(version) != max;
        if (Projection.needsValues(request)) {
            versions.visit(range, RangeOrder.direction(request), visitor);
        } else {
            versions.visitKeys(range, RangeOrder.direction(request), visitor);
        }
        long seen = wanted.seen();
        long count = max == 0 || seen < max ? seen : counter.applyAsLong(range);
        List<KeyValue> sorted = wanted.sorted();
        long limit = request.getLimit();
        boolean more = limit > 0 && sorted.size() > limit;
        int size = more ? Math.toIntExact(limit) : sorted.size();
        RangeResponse.Builder response = RangeResponse.newBuilder().setMore(more).setCount(count);
        for (int i = 0; i < size; i++) {
            response.addKvs(Projection.apply(request, sorted.get(i)));
        }
        return response.build();
    }

    /** The number of keys after which the scan can stop; 0 if it must read all of them. */
    static long scanMax(RangeRequest request) {
        boolean bounded = request.getLimit() > 0 && request.getLimit() < Long.MAX_VALUE;
        return bounded && !RangeFilter.isSet(request) && RangeOrder.scanMayStop(request)
                ? request.getLimit() + 1
                : 0;
    }
}
