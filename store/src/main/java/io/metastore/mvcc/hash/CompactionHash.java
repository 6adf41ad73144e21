package io.metastore.mvcc.hash;

import io.metastore.engine.Keyspace;
import io.metastore.engine.View;
import io.metastore.mvcc.row.BigEndian;
import io.metastore.mvcc.row.MetaRows;
import java.util.function.Consumer;
import java.util.zip.CRC32C;
import org.jspecify.annotations.Nullable;

/**
 * What a compaction records of the rows before it removes them (ADR 0011). Any thread.
 *
 * <p>etcd's hash of a compaction covers the versions that it keeps, then the changes since the
 * compaction before. The former are nearly the whole store, and can be read until the next
 * compaction. So a large store only records a checksum of the latter, and finishes the hash if a
 * client asks for it.
 */
final class CompactionHash {
    /** A guess, which only decides when a hash is calculated. */
    private static final int REVISION_BYTES = 1024;

    private final StoreHash compared;
    private final @Nullable HistoryPart changes;
    private volatile @Nullable StoreHash etcd;

    private CompactionHash(
            StoreHash compared, @Nullable HistoryPart changes, @Nullable StoreHash etcd) {
        this.compared = compared;
        this.changes = changes;
        this.etcd = etcd;
    }

    /**
     * Begins the hash of a compaction.
     *
     * @param view a state that has all rows that the compaction will remove
     * @param sampleBytesMax must be the same on all members
     * @return null if {@code done} has got the hash already
     */
    static @Nullable PendingHash begin(
            View view, HashScope scope, long sampleBytesMax, Consumer<CompactionHash> done) {
        byte[] writes = view.get(Keyspace.META, MetaRows.COMPACT_WRITES);
        if (writes == null) {
            // Below the level of running hashes, members compare etcd's hash.
            StoreHash etcd = HistoryHash.of(view, scope);
            done.accept(new CompactionHash(etcd, null, etcd));
            return null;
        }
        var sample = new HistorySample(view, scope, sampleBytesMax);
        int sampled = sample.checksum();
        if (scope.compact() < 0 && scope.revision() > sampleBytesMax / REVISION_BYTES) {
            // The first compaction of a long history. No older rows precede its changes.
            int kept =
                    HistoryHash.ofKept(view, scope.finished(), scope.compact(), scope.revision());
            return new PendingHash(
                    scope.compact(),
                    changes -> {
                        var etcd =
                                new StoreHash(
                                        changes.after(kept), scope.compact(), scope.revision());
                        done.accept(
                                new CompactionHash(
                                        compared(scope, writes, sampled, etcd.hash()), null, etcd));
                    });
        }
        if (sample.isWhole() || !HistoryHash.isAnythingKept(view, scope)) {
            StoreHash etcd = HistoryHash.of(view, scope);
            done.accept(
                    new CompactionHash(compared(scope, writes, sampled, etcd.hash()), null, etcd));
            return null;
        }
        return new PendingHash(
                scope.compact(),
                changes -> {
                    StoreHash compared = compared(scope, writes, sampled, changes.checksum());
                    done.accept(new CompactionHash(compared, changes, null));
                });
    }

    private static StoreHash compared(HashScope scope, byte[] writes, int sample, int history) {
        var hash = new CRC32C();
        hash.update(writes);
        hash.update(BigEndian.of(sample));
        hash.update(BigEndian.of(history));
        return new StoreHash((int) hash.getValue(), scope.compact(), scope.revision());
    }

    /** The hash that members compare. */
    StoreHash compared() {
        return compared;
    }

    long revision() {
        return compared.revision();
    }

    /**
     * The hash that etcd records for this compaction. May read the whole view.
     *
     * @return null if it was left unfinished and another compaction has followed
     */
    @Nullable StoreHash etcd(View view) {
        if (etcd == null && changes != null && MetaRows.compact(view) == revision()) {
            long before = compared.compactRevision();
            int kept = HistoryHash.ofKept(view, MetaRows.compacted(view), before, revision());
            etcd = new StoreHash(changes.after(kept), before, revision());
        }
        return etcd;
    }
}
