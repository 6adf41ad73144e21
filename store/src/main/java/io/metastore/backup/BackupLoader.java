package io.metastore.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import io.metastore.alarm.AlarmStore;
import io.metastore.api.etcdserverpb.AlarmMember;
import io.metastore.bbolt.BoltBucket;
import io.metastore.bbolt.BoltCursor;
import io.metastore.bbolt.BoltReader;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.Snapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.jdk.ProgressListener;
import io.metastore.lease.LeaseStore;
import io.metastore.lease.LeaseWriter;
import io.metastore.mvcc.CompactionState;
import io.metastore.mvcc.HistoryLoader;
import io.metastore.mvcc.row.KeyMetadata;
import java.util.Objects;
import java.util.function.BiConsumer;

/** Loads the rows of etcd's buckets into an engine, in batches of bounded size. */
final class BackupLoader {
    private static final int BATCH_ROWS_MAX = 1_000;
    private static final byte[] NONE = {};

    private final Engine engine;
    private final ProgressListener progress;

    BackupLoader(Engine engine, ProgressListener progress) {
        this.engine = engine;
        this.progress = progress;
    }

    void load(BoltReader database, CompactionState compaction) {
        loadHistory(database, compaction);
        loadLeases(database);
        attachKeys();
        loadAlarms(database);
        IndexBucket.load(database, engine);
        inBatches(
                database,
                TimeBucket.NAME,
                batch -> (key, value) -> TimeBucket.load(batch, key, value));
        for (String bucket : Buckets.AUTH) {
            inBatches(
                    database,
                    bucket,
                    batch ->
                            (key, value) ->
                                    batch.put(
                                            Keyspace.AUTH,
                                            Buckets.concat(bucket + "/", key),
                                            value));
        }
    }

    private void loadHistory(BoltReader database, CompactionState compaction) {
        try (HistoryLoader history = new HistoryLoader(engine)) {
            BoltBucket bucket = database.bucket(Buckets.KEY);
            if (bucket != null) {
                BoltCursor rows = bucket.rows();
                long bytes = 0;
                while (rows.next()) {
                    history.row(rows.key(), rows.value());
                    bytes += rows.key().length + rows.value().length;
                    progress.at("keys loaded:", bytes, 0);
                }
            }
            history.end(compaction);
        }
    }

    private void loadLeases(BoltReader database) {
        LeaseStore leases = new LeaseStore(engine);
        var stored = new LeaseBuckets(database);
        inBatches(
                database,
                Buckets.LEASE,
                batch -> {
                    LeaseWriter writer = leases.write(batch);
                    return (key, value) -> stored.restore(writer, key, value);
                });
    }

    /** Like etcd, attaches each live key to its lease, unless the lease does not exist. */
    private void attachKeys() {
        LeaseStore leases = new LeaseStore(engine);
        if (leases.isEmpty()) {
            return;
        }
        try (Snapshot loaded = engine.snapshot();
                Cursor latest = loaded.scan(Keyspace.LATEST, NONE, null, Direction.FORWARD)) {
            boolean more = true;
            while (more) {
                try (WriteBatch batch = engine.begin()) {
                    more = attachSome(loaded, latest, leases.write(batch));
                    batch.commit();
                }
            }
        }
    }

    private static boolean attachSome(Snapshot loaded, Cursor latest, LeaseWriter writer) {
        for (int rows = 0; rows < BATCH_ROWS_MAX; rows++) {
            if (!latest.next()) {
                return false;
            }
            // Large values are in the history, where each would cost a random read.
            byte[] metadata =
                    Objects.requireNonNull(loaded.getMetadata(Keyspace.LATEST, latest.key()));
            long lease = KeyMetadata.parse(metadata).lease();
            if (lease != 0 && writer.exists(lease)) {
                writer.attach(lease, latest.key());
            }
        }
        return true;
    }

    private void loadAlarms(BoltReader database) {
        AlarmStore alarms = new AlarmStore(engine);
        inBatches(
                database, Buckets.ALARM, batch -> (key, value) -> alarms.raise(batch, alarm(key)));
    }

    private static AlarmMember alarm(byte[] key) {
        try {
            return AlarmMember.parseFrom(key);
        } catch (InvalidProtocolBufferException e) {
            throw new IllegalArgumentException("alarm of " + key.length + " bytes is damaged", e);
        }
    }

    /** Passes the rows of a bucket, if it exists, to a writer. Each batch gets a new writer. */
    private void inBatches(BoltReader database, String name, RowWriter writer) {
        BoltBucket bucket = database.bucket(name);
        if (bucket == null) {
            return;
        }
        BoltCursor rows = bucket.rows();
        boolean more = rows.next();
        while (more) {
            try (WriteBatch batch = engine.begin()) {
                BiConsumer<byte[], byte[]> row = writer.into(batch);
                for (int count = 0; more && count < BATCH_ROWS_MAX; count++) {
                    row.accept(rows.key(), rows.value());
                    more = rows.next();
                }
                batch.commit();
            }
        }
    }

    /** Creates the writer for a batch. */
    private interface RowWriter {
        BiConsumer<byte[], byte[]> into(WriteBatch batch);
    }
}
