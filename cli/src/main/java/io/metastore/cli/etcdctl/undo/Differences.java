package io.metastore.cli.etcdctl.undo;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.output.LineAnswer;
import java.util.Iterator;
import java.util.Map;
import java.util.NoSuchElementException;
import java.util.Optional;

/** The keys whose values differ between two revisions, in order. */
final class Differences implements Iterator<Differences.Difference> {
    /**
     * A key at both revisions.
     *
     * @param before empty if the key did not exist at the first revision
     * @param after empty if it does not exist at the second revision
     */
    record Difference(Optional<KeyValue> before, Optional<KeyValue> after) {
        ByteString key() {
            return before.or(() -> after).orElseThrow().getKey();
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

        private boolean isOne() {
            return !before.map(KeyValue::getValue).equals(after.map(KeyValue::getValue));
        }
    }

    private final Iterator<KeyValue> before;
    private final Iterator<KeyValue> after;
    private Optional<KeyValue> left;
    private Optional<KeyValue> right;
    private Optional<Difference> next = Optional.empty();

    Differences(Iterator<KeyValue> before, Iterator<KeyValue> after) {
        this.before = before;
        this.after = after;
        left = following(before);
        right = following(after);
    }

    private static Optional<KeyValue> following(Iterator<KeyValue> pages) {
        return pages.hasNext() ? Optional.of(pages.next()) : Optional.empty();
    }

    @Override
    public boolean hasNext() {
        while (next.isEmpty() && (left.isPresent() || right.isPresent())) {
            int order = order();
            Difference pair =
                    new Difference(
                            order <= 0 ? left : Optional.empty(),
                            order >= 0 ? right : Optional.empty());
            if (order <= 0) {
                left = following(before);
            }
            if (order >= 0) {
                right = following(after);
            }
            next = pair.isOne() ? Optional.of(pair) : Optional.empty();
        }
        return next.isPresent();
    }

    /** Which side has the smaller key. */
    private int order() {
        if (left.isEmpty() || right.isEmpty()) {
            return left.isPresent() ? -1 : 1;
        }
        return ByteString.unsignedLexicographicalComparator()
                .compare(left.get().getKey(), right.get().getKey());
    }

    @Override
    public Difference next() {
        if (!hasNext()) {
            throw new NoSuchElementException("there are no more differences");
        }
        Difference found = next.orElseThrow();
        next = Optional.empty();
        return found;
    }
}
