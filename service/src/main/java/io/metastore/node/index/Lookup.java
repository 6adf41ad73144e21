package io.metastore.node.index;

import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.ReadTxn;
import java.util.Arrays;
import java.util.NavigableSet;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * What the indexes have for one page of a search. It must be taken before the state of the store is
 * opened, so that this state has all revisions that the index has. Used by one thread at a time.
 */
public final class Lookup {

    /** No index fits the search. */
    public static final Lookup NONE = new Lookup("");

    /** The changes between the revisions of an index and of a search, of any keys. */
    static final int CHANGES_MAX = 20_000;

    private static final long CHANGE_BYTES_MAX = 64 << 20;

    /** A search with no more candidates is as cheap as a page of a list. */
    private static final long NARROW_KEYS_MAX = 1_000;

    private final String name;
    private final String obstacle;
    private final FieldIndex.@Nullable State state;
    private final long[] terms;

    /** How many keys have one of the terms. */
    final long keys;

    /** For an index that fits, and cannot be used. */
    Lookup(String obstacle) {
        this.name = "";
        this.obstacle = obstacle;
        this.state = null;
        this.terms = new long[0];
        this.keys = Long.MAX_VALUE;
    }

    Lookup(String name, FieldIndex.State state, long[] terms) {
        this.name = name;
        this.obstacle = "the index " + name + " is too far from the revision of the search";
        this.state = state;
        this.terms = terms;
        this.keys = LongStream.of(terms).map(term -> count(state, term)).sum();
    }

    private static long count(FieldIndex.State state, long term) {
        byte[] first = FieldIndex.row(term, new byte[0]);
        return state.rows().count(FieldIndex.BY_TERM, first, FieldIndex.endOf(term));
    }

    public String name() {
        return name;
    }

    /** What to tell if there are no {@link #candidates}; empty if no index fits. */
    public String obstacle() {
        return obstacle;
    }

    public boolean isNarrow() {
        return keys <= NARROW_KEYS_MAX;
    }

    /**
     * The keys with one of the terms, and all that have changed between the revision of the index
     * and that of the search. Any other key has the same value at both.
     *
     * @param revision one that can be read
     * @return null if the search has to scan
     */
    public @Nullable Candidates candidates(ReadTxn txn, long revision) {
        if (state == null
                || state.revision() > txn.revision()
                || Math.abs(revision - state.revision()) > CHANGES_MAX) {
            return null;
        }
        var changed = new ChangedKeys();
        long first = Math.min(revision, state.revision());
        long last = Math.max(revision, state.revision());
        var _ =
                txn.visitHistory(
                        first, last, changed::areFew, (kind, stored) -> changed.add(stored));
        return changed.areFew() ? new Candidates(state.rows(), terms, changed.keys) : null;
    }

    private static final class ChangedKeys {
        final NavigableSet<byte[]> keys = new TreeSet<>(Arrays::compareUnsigned);
        private long changes;
        private long bytes;

        void add(KeyValue stored) {
            changes++;
            bytes += stored.getKey().size() + stored.getValue().size();
            if (areFew()) {
                keys.add(stored.getKey().toByteArray());
            }
        }

        boolean areFew() {
            return changes <= CHANGES_MAX && bytes <= CHANGE_BYTES_MAX;
        }
    }
}
