package io.metastore.apply;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.Compare;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.ReadView;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import java.util.function.Consumer;

/** Evaluates the compares of a txn. */
final class Compares {
    /** The metadata of a missing key. */
    private static final KeyMetadata NONE = KeyMetadata.of(KeyValue.getDefaultInstance());

    private Compares() {}

    /** Whether all compares are true in the view. */
    static boolean hold(ReadView view, List<Compare> compares) {
        return hold(view, compares, version -> {});
    }

    /**
     * @param read learns of each version that is read whole
     */
    static boolean hold(ReadView view, List<Compare> compares, Consumer<KeyValue> read) {
        for (Compare compare : compares) {
            if (!holds(view, compare, read)) {
                return false;
            }
        }
        return true;
    }

    private static boolean holds(ReadView view, Compare compare, Consumer<KeyValue> read) {
        boolean ofValue = compare.getTarget() == Compare.CompareTarget.VALUE;
        if (compare.getRangeEnd().isEmpty() && !ofValue) {
            KeyMetadata metadata = view.metadata(compare.getKey());
            return holds(compare, order(compare, metadata == null ? NONE : metadata));
        }
        boolean[] found = {false};
        boolean[] holds = {true};
        // Visits the keys one by one, because a compare may cover the whole keyspace.
        view.visit(
                KeyRange.of(compare.getKey(), compare.getRangeEnd()),
                record -> {
                    read.accept(record);
                    found[0] = true;
                    var order =
                            ofValue
                                    ? order(compare, record)
                                    : order(compare, KeyMetadata.of(record));
                    holds[0] = holds(compare, order);
                    return holds[0];
                });
        if (found[0]) {
            return holds[0];
        }
        // A missing key has no value. Like in etcd, every compare with its value is false.
        return !ofValue && holds(compare, order(compare, NONE));
    }

    private static int order(Compare compare, KeyMetadata metadata) {
        return switch (compare.getTarget()) {
            case VERSION -> Long.compare(metadata.version(), compare.getVersion());
            case CREATE -> Long.compare(metadata.createRevision(), compare.getCreateRevision());
            case MOD -> Long.compare(metadata.modRevision(), compare.getModRevision());
            case LEASE -> Long.compare(metadata.lease(), compare.getLease());
            case VALUE, UNRECOGNIZED -> 0;
        };
    }

    private static int order(Compare compare, KeyValue record) {
        return compareBytes(record.getValue(), compare.getValue());
    }

    private static boolean holds(Compare compare, int order) {
        return switch (compare.getResult()) {
            case EQUAL -> order == 0;
            case NOT_EQUAL -> order != 0;
            case GREATER -> order > 0;
            case LESS -> order < 0;
            case UNRECOGNIZED -> true;
        };
    }

    private static int compareBytes(ByteString a, ByteString b) {
        return ByteString.unsignedLexicographicalComparator().compare(a, b);
    }
}
