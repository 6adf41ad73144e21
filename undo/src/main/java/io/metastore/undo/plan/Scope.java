package io.metastore.undo.plan;

import com.google.common.collect.Iterators;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.input.Range;
import io.metastore.undo.store.Past;
import java.util.Iterator;
import java.util.List;
import java.util.NavigableSet;
import java.util.TreeSet;

/** The keys that a plan is about. */
public sealed interface Scope permits Namespace, Scope.Ranges, Scope.Named {

    boolean contains(ByteString key);

    /** In order. Unless they are wanted, the values may be missing. */
    Iterator<KeyValue> keysIn(Past source, boolean withValues);

    static Scope ofPrefix(ByteString prefix) {
        return new Ranges(List.of(Range.ofPrefix(prefix)));
    }

    /** Ranges in order, without overlaps. */
    record Ranges(List<Range> ranges) implements Scope {
        @Override
        public boolean contains(ByteString key) {
            return ranges.stream().anyMatch(range -> range.contains(key));
        }

        @Override
        public Iterator<KeyValue> keysIn(Past source, boolean withValues) {
            return Iterators.concat(
                    Iterators.transform(
                            ranges.iterator(), range -> source.keys(range, withValues)));
        }
    }

    /** Single keys, in a set that is sorted like {@link #newSet}. */
    record Named(NavigableSet<ByteString> keys) implements Scope {
        public static NavigableSet<ByteString> newSet() {
            return new TreeSet<>(ByteString.unsignedLexicographicalComparator());
        }

        @Override
        public boolean contains(ByteString key) {
            return keys.contains(key);
        }

        @Override
        public Iterator<KeyValue> keysIn(Past source, boolean withValues) {
            return source.getAll(keys);
        }
    }
}
