package io.metastore.backup;

import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.backup.format.StoredLease;
import io.metastore.bbolt.BoltReader;
import io.metastore.feed.Access;
import io.metastore.feed.BaseEnd;
import io.metastore.feed.BaseStart;
import io.metastore.feed.Changes;
import io.metastore.feed.GrantedLease;
import io.metastore.feed.HistoryRow;
import io.metastore.feed.ImportStep;
import io.metastore.mvcc.CompactionState;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.HashMap;
import java.util.Map;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.Collectors;

/** Turns a snapshot into the first copy of a standby. Memory use does not depend on its keys. */
public final class BaseSteps implements AutoCloseable {
    /** About what a quota counts for a version beside its row. */
    private static final int VERSION_BYTES = 400;

    private final BoltReader database;
    private final BaseEnd.Builder end = BaseEnd.newBuilder();
    private long bytes;
    private long versions;
    private Predicate<byte[]> kept = row -> true;

    /** Reads the file once. Its digest must have been checked. */
    public BaseSteps(Path file) {
        this(BoltReader.open(file));
    }

    BaseSteps(BoltReader database) {
        this.database = database;
        try {
            CompactionState compaction = BackupMeta.of(database).compaction();
            end.setScheduledCompaction(compaction.scheduled())
                    .setFinishedCompaction(compaction.finished())
                    .setRevision(Math.max(1, compaction.scheduled()));
            database.visit(
                    Buckets.KEY,
                    (key, value) -> {
                        end.setRevision(Math.max(end.getRevision(), Buckets.mainRevision(key)));
                        bytes += value.length;
                        versions++;
                    });
            database.visit(TimeBucket.NAME, this::time);
            Access.Builder access = end.getAccessBuilder();
            BackupReader.visitAuth(
                    database,
                    (key, value) ->
                            access.addRowsBuilder()
                                    .setKey(ByteString.copyFrom(key))
                                    .setValue(ByteString.copyFrom(value)));
        } catch (RuntimeException e) {
            database.close();
            throw e;
        }
    }

    private void time(byte[] key, byte[] value) {
        if (Arrays.equals(key, TimeBucket.THROUGH)) {
            end.setTimesThrough(Buckets.number(value));
        } else {
            end.addTimes(ByteString.copyFrom(value));
        }
    }

    public long revision() {
        return end.getRevision();
    }

    /** The size of all versions. */
    public long bytes() {
        return bytes;
    }

    /** If all versions exceed a quota, keeps only the present ones. That needs memory for each. */
    public void dropHistoryAbove(long quotaBytes) {
        if (bytes + versions * VERSION_BYTES < quotaBytes) {
            return;
        }
        Map<ByteString, Map.Entry<ByteString, Integer>> present = new HashMap<>();
        database.visit(
                Buckets.KEY,
                (row, value) -> {
                    KeyValue version = version(value);
                    // A deletion has no version.
                    if (version.getVersion() == 0) {
                        present.remove(version.getKey());
                    } else {
                        present.put(
                                version.getKey(),
                                Map.entry(ByteString.copyFrom(row), value.length));
                    }
                });
        Set<ByteString> rows =
                present.values().stream().map(Map.Entry::getKey).collect(Collectors.toSet());
        kept = row -> rows.contains(ByteString.copyFrom(row));
        bytes = present.values().stream().mapToLong(Map.Entry::getValue).sum();
        end.setScheduledCompaction(revision()).setFinishedCompaction(revision());
    }

    private static KeyValue version(byte[] value) {
        try {
            return KeyValue.parseFrom(value);
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptBackupException("version of " + value.length + " bytes is damaged", e);
        }
    }

    /** The step that begins the copy. */
    public ImportStep start() {
        return ImportStep.newBuilder().setStart(BaseStart.newBuilder().setBytes(bytes)).build();
    }

    /** Passes on the steps in between. The leases come first, so that the keys can be attached. */
    public void rows(Consumer<ImportStep> receiver) {
        Changes.Builder leases = Changes.newBuilder().setAllLeases(true);
        database.visit(Buckets.LEASE, (key, value) -> leases.addLeases(lease(value)));
        IndexBucket.read(database).ifPresent(leases::setIndexes);
        receiver.accept(ImportStep.newBuilder().setChanges(leases).build());
        database.visit(
                Buckets.KEY,
                (key, value) -> {
                    if (kept.test(key)) {
                        receiver.accept(row(key, value));
                    }
                });
    }

    private static ImportStep row(byte[] key, byte[] value) {
        var row = HistoryRow.newBuilder().setKey(ByteString.copyFrom(key));
        return ImportStep.newBuilder().setRow(row.setValue(ByteString.copyFrom(value))).build();
    }

    /** The step that completes the copy. */
    public ImportStep end() {
        return ImportStep.newBuilder().setEnd(end).build();
    }

    private static GrantedLease lease(byte[] row) {
        try {
            StoredLease lease = StoredLease.parseFrom(row);
            long ttlSeconds = lease.getTtlSeconds();
            return GrantedLease.newBuilder().setId(lease.getId()).setTtlSeconds(ttlSeconds).build();
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptBackupException("lease of " + row.length + " bytes is damaged", e);
        }
    }

    @Override
    public void close() {
        database.close();
    }
}
