package io.metastore.engine;

import java.nio.ByteBuffer;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;

/**
 * Deletes the rows of removed tenants, in steps that hold the batch only briefly. Its progress is
 * in the state, so it goes on after a restart, and in a state that has replaced this one.
 *
 * <p>Each removed tenant has a row in the twin of META, below the number 0, which no tenant has.
 * The value is the keyspace that is being emptied, and the key that it has reached.
 */
public final class TenantSweep {
    private static final int STEP_ROWS_MAX = 200;
    private static final byte[] FIRST = TenantView.prefixed(0, new byte[0]);
    private static final byte[] END = TenantView.prefixed(1, new byte[0]);

    private TenantSweep() {}

    /** LATEST comes first, because it refers to HISTORY. */
    static void schedule(WriteBatch cluster, int number) {
        byte[] start = TenantView.prefixed(number, new byte[0]);
        cluster.put(
                Keyspace.TENANT_META,
                TenantView.prefixed(0, start),
                progress(Keyspace.TENANT_LATEST, start));
    }

    private static byte[] progress(Keyspace keyspace, byte[] key) {
        return ByteBuffer.allocate(1 + key.length).put((byte) keyspace.id()).put(key).array();
    }

    /** Deletes some rows. Returns false if there were none. */
    public static boolean step(Engine engine) {
        if (engine.countUpTo(Keyspace.TENANT_META, FIRST, END, 1) == 0) {
            return false;
        }
        try (WriteBatch batch = engine.begin()) {
            byte[] task;
            byte[] progress;
            try (Cursor tasks = batch.scan(Keyspace.TENANT_META, FIRST, END, Direction.FORWARD)) {
                if (!tasks.next()) {
                    return false;
                }
                task = tasks.key();
                progress = tasks.value();
            }
            Keyspace keyspace = Objects.requireNonNull(Keyspace.ofId(progress[0]));
            step(batch, task, keyspace, Arrays.copyOfRange(progress, 1, progress.length));
            boolean done = batch.get(Keyspace.TENANT_META, task) == null;
            batch.commit();
            if (done) {
                engine.release(ByteBuffer.wrap(progress).getInt(1));
            }
            return true;
        }
    }

    private static void step(WriteBatch batch, byte[] task, Keyspace keyspace, byte[] from) {
        int number = ByteBuffer.wrap(from).getInt();
        byte[] end = TenantView.prefixed(number + 1, new byte[0]);
        List<byte[]> keys = new ArrayList<>();
        try (Cursor rows = batch.scan(keyspace, from, end, Direction.FORWARD)) {
            while (keys.size() < STEP_ROWS_MAX && rows.next()) {
                keys.add(rows.key());
            }
        }
        keys.forEach(key -> batch.delete(keyspace, key));
        Keyspace next = Keyspace.ofId(keyspace.id() + 1);
        if (keys.size() == STEP_ROWS_MAX) {
            batch.put(Keyspace.TENANT_META, task, progress(keyspace, keys.get(keys.size() - 1)));
        } else if (next != null && next.isTwin()) {
            byte[] position = progress(next, TenantView.prefixed(number, new byte[0]));
            batch.put(Keyspace.TENANT_META, task, position);
        } else {
            batch.delete(Keyspace.TENANT_META, task);
        }
    }
}
