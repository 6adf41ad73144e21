package io.metastore.mvcc;

import com.google.protobuf.ByteString;
import com.google.protobuf.UnsafeByteOperations;
import io.metastore.api.etcdserverpb.RangeRequest;
import io.metastore.api.etcdserverpb.RangeResponse;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.engine.Direction;
import io.metastore.engine.Keyspace;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.row.ChangeKind;
import io.metastore.mvcc.row.HistoryKey;
import io.metastore.mvcc.row.IndexKey;
import io.metastore.mvcc.row.KeyMetadata;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.mvcc.row.MetaRows;
import io.metastore.mvcc.row.Revisions;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The transaction of one command. All its changes have the same main revision, the next one.
 * Without changes the current revision stays. Reads see the changes made so far. A batch may
 * contain several transactions, one after the other. Confined to the thread of the batch.
 */
public final class WriteTxn implements ReadView {
    private static final int DELETED_AT_ONCE_MAX = 256;
    private static final long DELETED_BYTES_MAX = 1 << 20;

    private final WriteBatch batch;
    private final Revisions before;
    private final long main;
    private final LatestVersions latest;
    private final ChangeList changes = new ChangeList();

    private boolean comparesReadValues;

    /** The key that was looked up last, until the next change. A put follows its compare. */
    private @Nullable Found found;

    /**
     * @param metadata null if the key does not exist
     * @param version null if the key does not exist, or only its metadata was read
     */
    private record Found(
            ByteString key, @Nullable KeyMetadata metadata, @Nullable KeyValue version) {}

    WriteTxn(WriteBatch batch) {
        this.batch = batch;
        this.before = Revisions.of(batch);
        this.main = before.current() + 1;
        this.latest = new LatestVersions(batch);
    }

    /** Puts will read the previous versions, so one lookup can serve a compare and its put. */
    public void expectPreviousVersions() {
        comparesReadValues = true;
    }

    /** The newest version of {@code key}, or null if the key does not exist. */
    public @Nullable KeyValue get(ByteString key) {
        return find(key, true).version();
    }

    @Override
    public @Nullable KeyMetadata metadata(ByteString key) {
        return find(key, comparesReadValues).metadata();
    }

    private Found find(ByteString key, boolean withValue) {
        if (found != null
                && found.key().equals(key)
                && (!withValue || found.version() != null || found.metadata() == null)) {
            return found;
        }
        if (withValue) {
            KeyValue version = latest.get(key);
            found = new Found(key, version == null ? null : KeyMetadata.of(version), version);
        } else {
            found = new Found(key, latest.metadata(key.toByteArray()), null);
        }
        return found;
    }

    /** The revision of the state that reads see: the next revision after the first change. */
    @Override
    public long revision() {
        return changes.isEmpty() ? before.current() : main;
    }

    /** Checks against the state before the command. */
    @Override
    public void checkRevision(long revision) {
        before.check(revision);
    }

    @Override
    public RangeResponse range(RangeRequest request, AnswerRoom room) {
        Revisions now = new Revisions(revision(), before.compact());
        Versions versions = Versions.at(batch, now, now.resolve(request.getRevision()));
        return RangeEvaluator.evaluate(versions, request, room);
    }

    @Override
    public void visit(KeyRange range, Predicate<KeyValue> visitor) {
        latest.visit(range, Direction.FORWARD, visitor);
    }

    /**
     * Writes a new version of {@code key}.
     *
     * @param lease the lease to attach the key to; 0 for none
     * @return the previous version, or null if the key did not exist
     */
    public @Nullable KeyValue put(ByteString key, ByteString value, long lease) {
        Found previous = find(key, true);
        KeyMetadata replaced = previous.metadata();
        write(key.toByteArray(), next(key, value, lease, replaced), replaced, previous.version());
        return previous.version();
    }

    /**
     * Like {@link #put}, but does not read the previous value, which may not be in memory. The
     * change is marked accordingly; see {@link Change#prevKvUnread()}.
     *
     * @return the metadata of the previous version, or null if the key did not exist
     */
    public @Nullable KeyMetadata putUnread(ByteString key, ByteString value, long lease) {
        KeyMetadata replaced = find(key, false).metadata();
        write(key.toByteArray(), next(key, value, lease, replaced), replaced, null);
        return replaced;
    }

    private KeyValue next(
            ByteString key, ByteString value, long lease, @Nullable KeyMetadata replaced) {
        if (replaced != null) {
            checkNotAhead(replaced.modRevision());
        }
        return KeyValue.newBuilder()
                .setKey(key)
                .setCreateRevision(replaced == null ? main : replaced.createRevision())
                .setModRevision(main)
                .setVersion(replaced == null ? 1 : replaced.version() + 1)
                .setValue(value)
                .setLease(lease)
                .build();
    }

    /**
     * @param previous the previous version, or null if there is none or it was not read
     */
    private void write(
            byte[] key,
            KeyValue version,
            @Nullable KeyMetadata replaced,
            @Nullable KeyValue previous) {
        byte[] row = version.toByteArray();
        byte[] historyKey = HistoryKey.of(main, changes.count(), ChangeKind.PUT);
        batch.putShared(Keyspace.LATEST, key, historyKey, row);
        putHistory(key, historyKey, row);
        changes.add(change(version, replaced, previous));
    }

    /**
     * Deletes all keys in the range, in key order. Holds only a few of them in memory at a time.
     *
     * @param deleted receives the last version of each key
     * @return the number of deleted keys
     */
    public long deleteRange(ByteString key, ByteString rangeEnd, Consumer<KeyValue> deleted) {
        KeyRange rest = KeyRange.of(key, rangeEnd);
        long count = 0;
        while (true) {
            List<KeyValue> next = next(rest);
            if (next.isEmpty()) {
                return count;
            }
            for (KeyValue version : next) {
                delete(version);
                deleted.accept(version);
            }
            count += next.size();
            if (rest.isSingle()) {
                return count;
            }
            rest = rest.after(next.get(next.size() - 1).getKey());
        }
    }

    private List<KeyValue> next(KeyRange rest) {
        List<KeyValue> found = new ArrayList<>();
        long[] bytes = {0};
        latest.visit(
                rest,
                Direction.FORWARD,
                version -> {
                    found.add(version);
                    bytes[0] += version.getSerializedSize();
                    return found.size() < DELETED_AT_ONCE_MAX && bytes[0] < DELETED_BYTES_MAX;
                });
        return found;
    }

    /**
     * The changes so far, in order, or none if there were too many. The list is only valid until
     * the next change.
     */
    public List<Change> changes() {
        return changes.all();
    }

    /** The number of changes, including those that are not in the list. */
    public int changeCount() {
        return changes.count();
    }

    /** Memory taken by the changes in the list. */
    public long changeBytes() {
        return changes.bytes();
    }

    /**
     * Ends the transaction and advances the current revision if there was a change. No call may
     * follow.
     */
    public void end() {
        if (!changes.isEmpty()) {
            MetaRows.put(batch, MetaRows.REVISION, main);
        }
    }

    private void delete(KeyValue previous) {
        checkNotAhead(previous.getModRevision());

        byte[] keyBytes = previous.getKey().toByteArray();
        // The key of the record refers to its whole row, including the value.
        ByteString key = UnsafeByteOperations.unsafeWrap(keyBytes);
        batch.deleteExisting(Keyspace.LATEST, keyBytes);
        byte[] row = KeyValue.newBuilder().setKey(key).build().toByteArray();
        putHistory(keyBytes, HistoryKey.of(main, changes.count(), ChangeKind.TOMBSTONE), row);
        KeyValue tombstone = KeyValue.newBuilder().setKey(key).setModRevision(main).build();
        changes.add(
                previous.getModRevision() == main
                        ? changes.after(EventType.DELETE, tombstone)
                        : new Change(EventType.DELETE, tombstone, previous));
    }

    /**
     * Invariant: otherwise this revision has been used before, and its history would be
     * overwritten.
     */
    private void checkNotAhead(long modRevision) {
        if (modRevision > main || (modRevision == main && changes.isEmpty())) {
            throw new IllegalStateException(
                    "a key has revision %d, but the store is at %d"
                            .formatted(modRevision, before.current()));
        }
    }

    private void putHistory(byte[] key, byte[] historyKey, byte[] row) {
        found = null;
        batch.put(Keyspace.HISTORY, historyKey, row);
        byte[] indexKey = IndexKey.of(key, main, changes.count());
        batch.put(Keyspace.INDEX, indexKey, HistoryKey.kind(historyKey).row());
    }

    private Change change(
            KeyValue version, @Nullable KeyMetadata replaced, @Nullable KeyValue previous) {
        if (replaced == null || version.getCreateRevision() == main) {
            return new Change(EventType.PUT, version, null);
        }
        return replaced.modRevision() == main
                ? changes.after(EventType.PUT, version)
                : new Change(EventType.PUT, version, previous, previous == null);
    }
}
