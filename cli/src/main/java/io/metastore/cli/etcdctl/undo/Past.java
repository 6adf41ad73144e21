package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import java.util.Iterator;
import java.util.Optional;

/** The keys of one revision, from the cluster or from a backup. */
@FunctionalInterface
public interface Past {
    /** Those with a prefix, in order. */
    Iterator<KeyValue> keys(ByteString prefix);

    /** The same without their values. */
    default Iterator<ByteString> names(ByteString prefix) {
        return Iterators.transform(keys(prefix), KeyValue::getKey);
    }

    default Optional<KeyValue> get(ByteString key) {
        return Optional.ofNullable(Iterators.getNext(keys(key), null))
                .filter(first -> first.getKey().equals(key));
    }
}
