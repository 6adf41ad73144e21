package io.metastore.undo.store;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Optional;
import java.util.stream.Stream;

/** A key at two revisions. It is empty at the one at which it does not exist. */
public record Difference(Optional<KeyValue> before, Optional<KeyValue> after) {
    public static final Comparator<KeyValue> BY_KEY =
            Comparator.comparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator());

    /** Each key of two sorted lists, also if it is the same in both. It can be read once. */
    public static Iterable<Difference> pairs(Iterator<KeyValue> before, Iterator<KeyValue> after) {
        PeekingIterator<KeyValue> left = Iterators.peekingIterator(before);
        PeekingIterator<KeyValue> right = Iterators.peekingIterator(after);
        return () ->
                Stream.generate(() -> next(left, right))
                        .takeWhile(pair -> pair.before.isPresent() || pair.after.isPresent())
                        .iterator();
    }

    private static Difference next(
            PeekingIterator<KeyValue> left, PeekingIterator<KeyValue> right) {

        boolean both = left.hasNext() && right.hasNext();
        int order = both ? BY_KEY.compare(left.peek(), right.peek()) : 0;
        return new Difference(
                Optional.ofNullable(order <= 0 ? Iterators.getNext(left, null) : null),
                Optional.ofNullable(order >= 0 ? Iterators.getNext(right, null) : null));
    }

    /** With another earlier value. */
    public Difference withValueBefore(ByteString value) {
        return new Difference(before.map(old -> old.toBuilder().setValue(value).build()), after);
    }

    public ByteString key() {
        return before.or(() -> after).orElseThrow().getKey();
    }

    public boolean hasOneValue() {
        return before.map(KeyValue::getValue).equals(after.map(KeyValue::getValue));
    }

    /** Whether the key has not even been changed and put back. */
    public boolean isUntouched() {
        return isNone()
                && before.map(KeyValue::getModRevision).equals(after.map(KeyValue::getModRevision));
    }

    public boolean isNone() {
        return hasOneValue()
                && before.map(KeyValue::getLease).equals(after.map(KeyValue::getLease));
    }
}
