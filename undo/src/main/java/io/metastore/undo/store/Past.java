package io.metastore.undo.store;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import java.util.Collection;
import java.util.Iterator;
import java.util.Objects;
import java.util.Optional;

/** The keys of one revision: from a store, a backup or an export. */
@FunctionalInterface
public interface Past {

    /** Those with a prefix, in order. */
    Iterator<KeyValue> keys(ByteString prefix);

    /** Those of a range, in order. Unless they are wanted, the values may be missing. */
    default Iterator<KeyValue> keys(Range range, boolean withValues) {
        return Iterators.filter(
                keys(Objects.requireNonNullElse(range.prefix(), ByteString.EMPTY)),
                version -> range.contains(version.getKey()));
    }

    default Optional<KeyValue> get(ByteString key) {
        return Optional.ofNullable(Iterators.getNext(keys(key), null))
                .filter(first -> first.getKey().equals(key));
    }

    /** Those of some keys that exist, in the given order. */
    default Iterator<KeyValue> getAll(Collection<ByteString> names) {
        return Iterators.concat(
                Iterators.transform(names.iterator(), key -> get(key).stream().iterator()));
    }
}
