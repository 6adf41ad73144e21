package io.metastore.node.browse;

import com.google.protobuf.ByteString;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.AnswerRoom;
import io.metastore.mvcc.ReadTxn;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.node.index.Candidates;
import io.metastore.node.index.Lookup;
import io.metastore.query.ByteSearch;
import io.metastore.query.Omissions;
import io.metastore.query.Query;
import java.util.ArrayList;
import java.util.List;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/** One step of a search. It ends at the first of several limits. Used once, by one thread. */
final class TextSearch {
    /** Rows that a step may read. */
    static final long ROWS_MAX = 100_000;

    /** A step ends when it has taken so long. */
    static final long NANOS_MAX = 1_000_000_000;

    private final FindRequest request;
    private final ReadableKeys keys;
    private final LongSupplier nanoTime;
    private final List<Found.Hit> hits = new ArrayList<>();
    private final @Nullable ByteSearch text;
    private final PageBudget budget;
    private long scanned;
    private Omissions omissions = Omissions.NONE;

    /**
     * @param nanoTime a monotonic clock
     */
    TextSearch(FindRequest request, ReadableKeys keys, AnswerRoom room, LongSupplier nanoTime) {
        this.request = request;
        this.keys = keys;
        this.nanoTime = nanoTime;
        this.text = request.text().isEmpty() ? null : new ByteSearch(request.text());
        this.budget = new PageBudget(room);
    }

    /** Uses the index if it can, and scans otherwise. */
    Found run(ReadTxn txn, Lookup lookup) {
        Found found = runWithIndex(txn, lookup);
        if (found != null) {
            return found;
        }
        long revision = txn.resolve(request.at().revision());
        try (ReadableWalk walk = new ReadableWalk(txn, keys, revision, ROWS_MAX)) {
            walk.seek(request.from().toByteArray());
            ByteString next = search(walk);
            return new Found(
                    revision,
                    hits,
                    scanned,
                    omissions,
                    next,
                    keys.restricted(),
                    "",
                    lookup.obstacle());
        }
    }

    /** Null if the index cannot be used. */
    @Nullable Found runWithIndex(ReadTxn txn, Lookup lookup) {
        long revision = txn.resolve(request.at().revision());
        Candidates candidates = lookup.candidates(txn, revision);
        if (candidates == null) {
            return null;
        }
        ByteString next = search(candidates, txn, revision);
        return new Found(
                revision, hits, scanned, omissions, next, keys.restricted(), lookup.name(), "");
    }

    private @Nullable ByteString search(ReadableWalk walk) {
        long start = nanoTime.getAsLong();
        while (walk.next()) {
            if (isFull(start)) {
                return walk.key();
            }
            scanned++;
            if (matches(walk::key, walk::version)) {
                check(walk.version());
            }
        }
        return walk.stoppedAt();
    }

    private @Nullable ByteString search(Candidates candidates, ReadTxn txn, long revision) {
        long start = nanoTime.getAsLong();
        KeyRange rest = keys.startingAt(request.from().toByteArray());
        while (rest != null) {
            byte[] next = candidates.from(rest.from());
            ByteString key = next == null ? null : ByteString.copyFrom(next);
            if (key == null || !rest.contains(key)) {
                rest = keys.startingAt(next);
                continue;
            }
            if (isFull(start) || scanned == ROWS_MAX) {
                return key;
            }
            scanned++;
            var one = RangeRequest.newBuilder().setKey(key).setRevision(revision).build();
            for (KeyValue version : txn.range(one, AnswerRoom.UNBOUNDED).getKvsList()) {
                if (matches(version::getKey, () -> version)) {
                    check(version);
                }
            }
            rest = keys.startingAt(rest.after(key).from());
        }
        return null;
    }

    private boolean isFull(long startNanos) {
        boolean late = nanoTime.getAsLong() - startNanos > NANOS_MAX;
        return hits.size() == request.limit() || budget.isUsedUp() || (late && scanned > 0);
    }

    private void check(KeyValue version) {
        budget.read(version.getValue().size());
        if (request.query().isEmpty()) {
            add(version, null);
            return;
        }
        Query.Result result = request.query().apply(version.getValue(), version.getModRevision());
        omissions = omissions.plus(result);
        if (result.verdict() == Query.Verdict.MATCHES) {
            add(version, result.fields());
        }
    }

    private void add(KeyValue version, @Nullable String fields) {
        KeyValue shown = ShownVersion.of(version, false);
        budget.show(shown.getSerializedSize() + (fields == null ? 0L : fields.length()));
        hits.add(new Found.Hit(shown, version.getValue().size(), fields));
    }

    private boolean matches(Supplier<ByteString> key, Supplier<KeyValue> stored) {
        if (text == null || (request.in() != FindRequest.Where.VALUE && contains(key.get()))) {
            return true;
        }
        if (request.in() == FindRequest.Where.KEY) {
            return false;
        }
        KeyValue version = stored.get();
        budget.read(version.getValue().size());
        return contains(version.getValue());
    }

    private boolean contains(ByteString searched) {
        return text == null || text.indexOf(searched, 0) >= 0;
    }
}
