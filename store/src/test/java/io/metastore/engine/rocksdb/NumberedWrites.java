package io.metastore.engine.rocksdb;

import com.google.protobuf.ByteString;
import io.metastore.engine.Cursor;
import io.metastore.engine.Direction;
import io.metastore.engine.Engine;
import io.metastore.engine.Keyspace;
import io.metastore.engine.TenantEngine;
import io.metastore.engine.TenantRows;
import io.metastore.engine.TenantUsage;
import io.metastore.engine.View;
import io.metastore.engine.WriteBatch;
import io.metastore.mvcc.Compactor;
import io.metastore.mvcc.MvccStore;
import io.metastore.mvcc.WriteTxn;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Random;
import java.util.function.Consumer;

/** A log of changes for three tenants. Each entry follows from its index, so it can be replayed. */
final class NumberedWrites {
    static final int TENANTS = 3;
    private static final int KEYS = 12;

    private NumberedWrites() {}

    /** Applies the entry behind the engine's applied index. */
    static void applyNext(Engine engine, long seed) {
        long index = engine.appliedIndex() + 1;
        var random = new Random(new Random(seed).nextLong() + index * 1_000_003);
        try (WriteBatch batch = engine.begin()) {
            for (int tenant = 1; index == 1 && tenant < TENANTS; tenant++) {
                TenantUsage.begin(batch, tenant);
            }
            for (int left = random.nextInt(4); left >= 0; left--) {
                write(engine, batch, random.nextInt(TENANTS), txn -> change(txn, random));
            }
            batch.applied(index, 1);
            batch.commit();
        }
    }

    static void write(Engine engine, WriteBatch batch, int tenant, Consumer<WriteTxn> change) {
        WriteBatch part = TenantRows.batch(batch, tenant);
        WriteTxn txn = new MvccStore(engine).write(part);
        change.accept(txn);
        txn.end();
        TenantRows.end(part);
    }

    private static void change(WriteTxn txn, Random random) {
        // Low numbers change often, and high ones outlive their files.
        int number = random.nextInt(1 + random.nextInt(KEYS));
        ByteString key = ByteString.copyFromUtf8("key" + number);
        switch (random.nextInt(12)) {
            case 0 -> txn.deleteRange(key, ByteString.EMPTY, deleted -> {});
            case 1 -> txn.put(key, noise(random, 100), 0);
            case 5 -> txn.put(key, text(random, 3000), 0);
            case 2, 3, 4 -> txn.put(key, noise(random, random.nextInt(900, 4000)), 0);
            default -> txn.put(key, changed(text(new Random(number), 5000), random), 0);
        }
    }

    static ByteString noise(Random random, int bytes) {
        byte[] value = new byte[bytes];
        random.nextBytes(value);
        return ByteString.copyFrom(value);
    }

    /** Fields with few names and many values, which compress to about half. */
    static ByteString text(Random random, int bytes) {
        var text = new StringBuilder();
        while (text.length() < bytes) {
            text.append(
                    "\"the-name-of-field-%d\":\"%x\","
                            .formatted(random.nextInt(9), random.nextLong()));
        }
        return ByteString.copyFromUtf8(text.substring(0, bytes));
    }

    /** The same with a few more bytes somewhere. */
    static ByteString changed(ByteString value, Random random) {
        int at = random.nextInt(value.size());
        return value.substring(0, at)
                .concat(ByteString.copyFromUtf8("" + random.nextInt()))
                .concat(value.substring(at));
    }

    /** Compacts all but the last revisions of a tenant, and ends with the given flush. */
    static void compact(Engine cluster, int tenant, long kept, Runnable flush) {
        Engine engine = tenant == 0 ? cluster : new TenantEngine(cluster, tenant, flush);
        var store = new MvccStore(engine);
        long revision = store.revision() - kept;
        if (revision > Math.max(0, store.compactRevision())) {
            try (WriteBatch batch = engine.begin()) {
                store.compact(batch, revision);
                batch.commit();
            }
        }
        for (var compactor = new Compactor(store, 20); compactor.step(); ) {
            // Each step commits.
        }
    }

    /** The rows of a keyspace and its twin, each with the size and a hash of its value. */
    static List<String> rows(View state, Keyspace role) {
        List<String> all = new ArrayList<>();
        for (Keyspace keyspace : Keyspace.values()) {
            if (keyspace.role() == role) {
                try (Cursor rows = state.scan(keyspace, new byte[0], null, Direction.FORWARD)) {
                    while (rows.next()) {
                        all.add(
                                HexFormat.of().formatHex(rows.key())
                                        + " "
                                        + rows.valueBytes()
                                        + " "
                                        + Arrays.hashCode(rows.value()));
                    }
                }
            }
        }
        return all;
    }
}
