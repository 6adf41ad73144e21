package io.metastore.backup;

import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.MessageLite;
import com.google.protobuf.Parser;
import io.metastore.bbolt.BoltBucket;
import io.metastore.bbolt.BoltCursor;
import io.metastore.bbolt.BoltReader;
import io.metastore.bbolt.BoltRows;
import io.metastore.command.TenantHistory;
import io.metastore.command.TenantRecord;
import io.metastore.engine.Engine;
import io.metastore.engine.Snapshot;
import io.metastore.engine.TenantBatch;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantSnapshot;
import io.metastore.engine.WriteBatch;
import io.metastore.jdk.ProgressListener;
import io.metastore.mvcc.hash.RunningHash;
import io.metastore.tenant.Register;
import io.metastore.tenant.TenantRules;
import io.metastore.tenant.TenantStore;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.Comparator;
import java.util.HexFormat;
import java.util.List;

/**
 * The tenants in the backup of a cluster, in buckets that etcd ignores. They sort behind all
 * others.
 *
 * <ul>
 *   <li>{@code tenant/}, the number in 8 hexadecimal digits, a slash and the name of a bucket: the
 *       backup of one tenant, and its record in the bucket {@code record}.
 *   <li>{@code tenants}: the history of the register.
 * </ul>
 */
final class TenantBuckets {
    private static final String FOLDER = "tenant/";
    private static final String RECORD = "record";
    private static final String HISTORY = "tenants";

    /** One tenant of a backup. */
    record Stored(TenantRecord tenant, BoltReader buckets) {}

    private TenantBuckets() {}

    /** Leaves out the copies of restores that are under way. */
    static void write(Snapshot cluster, BoltRows rows) throws IOException {
        Register register = TenantStore.read(cluster);
        List<TenantRecord> tenants =
                register.all().stream()
                        .filter(tenant -> !TenantRules.isCopy(tenant))
                        .sorted(Comparator.comparingInt(TenantRecord::getNumber))
                        .toList();
        for (TenantRecord tenant : tenants) {
            var folder =
                    new Folder(rows, FOLDER + HexFormat.of().toHexDigits(tenant.getNumber()) + "/");
            new SnapshotRows(new TenantSnapshot(cluster, tenant.getNumber())).writeTo(folder);
            write(folder, RECORD, tenant);
        }
        if (register.isUsed()) {
            write(rows, HISTORY, register.history());
        }
    }

    private static void write(BoltRows rows, String name, MessageLite only) throws IOException {
        rows.bucket(Buckets.text(name));
        rows.row(Buckets.text(name), only.toByteArray());
    }

    private record Folder(BoltRows rows, String prefix) implements BoltRows {
        @Override
        public void bucket(byte[] name) throws IOException {
            rows.bucket(Buckets.concat(prefix, name));
        }

        @Override
        public void row(byte[] key, ByteBuffer value) throws IOException {
            rows.row(key, value);
        }
    }

    static List<Stored> read(BoltReader database) {
        return database.folders().entrySet().stream()
                .filter(folder -> folder.getKey().startsWith(FOLDER))
                .map(
                        folder ->
                                new Stored(
                                        read(folder.getValue(), RECORD, TenantRecord.parser()),
                                        folder.getValue()))
                .toList();
    }

    private static <T> T read(BoltReader database, String name, Parser<T> parser) {
        BoltBucket bucket = database.bucket(name);
        BoltCursor rows = bucket == null ? null : bucket.rows();
        if (rows == null || !rows.next()) {
            throw new CorruptBackupException("a tenant lacks its " + name);
        }
        try {
            return parser.parseFrom(rows.value());
        } catch (InvalidProtocolBufferException e) {
            throw new CorruptBackupException("the %s of a tenant is damaged".formatted(name), e);
        }
    }

    /** Loads all tenants, and raises the revision of each as that of "default". */
    static void load(
            BoltReader database, Engine engine, long bumpRevision, ProgressListener progress) {
        var register = new TenantStore(engine);
        for (Stored stored : read(database)) {
            int number = stored.tenant().getNumber();
            try (WriteBatch batch = engine.begin()) {
                register.put(batch, stored.tenant());
                var rows = new TenantBatch(batch, number);
                RunningHash.begin(rows);
                rows.end();
                batch.commit();
            }
            var own = new TenantEngine(engine, number, () -> {});
            new BackupLoader(
                            own,
                            (what, bytes, total) ->
                                    progress.at(
                                            "tenant %s, %s"
                                                    .formatted(stored.tenant().getName(), what),
                                            bytes,
                                            total))
                    .load(stored.buckets(), BackupMeta.of(stored.buckets()).compaction());
            RevisionBump.apply(own, bumpRevision);
        }
        if (database.bucket(HISTORY) != null) {
            try (WriteBatch batch = engine.begin()) {
                TenantStore.restore(batch, read(database, HISTORY, TenantHistory.parser()));
                batch.commit();
            }
        }
    }
}
