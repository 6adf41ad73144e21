package io.metastore.cli.etcdctl.undo;

import com.google.common.collect.Iterators;
import com.google.common.collect.PeekingIterator;
import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.output.LineAnswer;
import java.util.Comparator;
import java.util.Iterator;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** A key at two revisions. It is empty at the one at which it does not exist. */
record Difference(Optional<KeyValue> before, Optional<KeyValue> after) {
    static final Comparator<KeyValue> BY_KEY =
            Comparator.comparing(KeyValue::getKey, ByteString.unsignedLexicographicalComparator());

    /** Each key of two sorted lists, also if it is the same in both. It can be read once. */
    static Iterable<Difference> pairs(Iterator<KeyValue> before, Iterator<KeyValue> after) {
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

    ByteString key() {
        return before.or(() -> after).orElseThrow().getKey();
    }

    boolean hasOneValue() {
        return before.map(KeyValue::getValue).equals(after.map(KeyValue::getValue));
    }

    /** Whether the key has not even been changed and put back. */
    boolean isUntouched() {
        return isNone()
                && before.map(KeyValue::getModRevision).equals(after.map(KeyValue::getModRevision));
    }

    boolean isNone() {
        return hasOneValue()
                && before.map(KeyValue::getLease).equals(after.map(KeyValue::getLease));
    }

    /** Its line in a list of what has happened, or else of what takes that back. */
    LineAnswer line(boolean backwards) {
        boolean added = backwards ? after.isEmpty() : before.isEmpty();
        boolean changed = before.isPresent() && after.isPresent();
        String type = added ? "added" : "deleted";
        String sign = added ? "+ " : "- ";
        return new LineAnswer(
                changed ? "~ " : sign,
                key(),
                Map.of("key", key(), "type", changed ? "changed" : type));
    }
}
