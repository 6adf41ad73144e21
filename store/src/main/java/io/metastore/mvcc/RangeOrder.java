package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeRequest.SortOrder;
import io.metastore.api.etcdserverpb.RangeRequest.SortTarget;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import java.util.Comparator;
import org.jspecify.annotations.Nullable;

/** The requested order of the keys, and whether a scan already returns them in this order. */
final class RangeOrder {
    private RangeOrder() {}

    /**
     * Whether the first keys of the scan are also the first keys of the response. This is true as
     * well for a sort target without a sort order. Like etcd, the response then has the smallest
     * keys, sorted by the target.
     */
    static boolean scanMayStop(RangeRequest request) {
        return request.getSortOrder() == SortOrder.NONE
                || request.getSortTarget() == SortTarget.KEY;
    }

    /** The direction of the scan. */
    static Direction direction(RangeRequest request) {
        return request.getSortOrder() == SortOrder.DESCEND
                        && request.getSortTarget() == SortTarget.KEY
                ? Direction.BACKWARD
                : Direction.FORWARD;
    }

    /**
     * The order to sort by after the scan, or null if the scan order is final. Versions with equal
     * targets stay in key order.
     */
    static @Nullable Comparator<KeyValue> comparator(RangeRequest request) {
        Comparator<KeyValue> ascending =
                switch (request.getSortTarget()) {
                    case KEY, UNRECOGNIZED -> null;
                    case VERSION -> Comparator.comparingLong(KeyValue::getVersion);
                    case CREATE -> Comparator.comparingLong(KeyValue::getCreateRevision);
                    case MOD -> Comparator.comparingLong(KeyValue::getModRevision);
                    case VALUE ->
                            Comparator.comparing(
                                    KeyValue::getValue,
                                    ByteString.unsignedLexicographicalComparator());
                };
        if (ascending == null) {
            return null;
        }
        return (request.getSortOrder() == SortOrder.DESCEND ? ascending.reversed() : ascending)
                .thenComparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator());
    }
}
