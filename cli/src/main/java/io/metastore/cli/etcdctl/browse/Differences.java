package io.metastore.cli.etcdctl.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.etcdctl.command.Client;
import io.metastore.cli.etcdctl.kv.KeyPages;
import io.metastore.cli.etcdctl.kv.KeyRange;
import java.util.Iterator;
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

        private boolean isOne() {
            return !before.map(KeyValue::getValue).equals(after.map(KeyValue::getValue));
        }
    }

    private final KeyPages before;
    private final KeyPages after;
    private Optional<KeyValue> left;
    private Optional<KeyValue> right;
    private Optional<Difference> next = Optional.empty();

    /**
     * @param to 0 for the current revision
     */
    Differences(Client client, KeyRange range, long from, long to) {
        // The current revision comes first, so that it is not older than the other one.
        after = new KeyPages(client, range, to, false);
        before = new KeyPages(client, range, from, false);
        left = following(before);
        right = following(after);
    }

    /** The second revision, also if it is the current one. */
    long revision() {
        return after.revision();
    }

    private static Optional<KeyValue> following(KeyPages pages) {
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
