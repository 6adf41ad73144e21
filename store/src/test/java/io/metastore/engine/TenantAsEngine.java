package io.metastore.engine;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.engine.memory.MemoryEngine;
import java.lang.reflect.InvocationHandler;
import java.lang.reflect.InvocationTargetException;
import java.lang.reflect.Method;
import java.lang.reflect.Proxy;
import java.nio.ByteBuffer;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A {@link TenantEngine} between two full neighbours, in the shape that {@link EngineContract}
 * expects. The cluster restores, defragments and closes for it, and "default" holds the keyspaces
 * that a tenant lacks. Its row of usage is hidden. Closing fails if a neighbour has changed.
 */
final class TenantAsEngine {
    /** The next number differs in two bytes. */
    private static final int NUMBER = 255;

    private static final byte[] USAGE = Bytes.bytes("usage");
    private static final Rows NEIGHBOURS = neighbours();

    private final Engine cluster;
    private boolean closed;

    private TenantAsEngine(Engine cluster) {
        this.cluster = cluster;
    }

    static Engine in(Engine cluster) {
        try (WriteBatch batch = cluster.begin()) {
            NEIGHBOURS.forEach(batch::put);
            TenantUsage.begin(batch, NUMBER);
            batch.commit();
        }
        return new TenantAsEngine(cluster)
                .shaped(Engine.class, new TenantEngine(cluster, NUMBER, cluster::flush));
    }

    private static Rows neighbours() {
        Rows rows = new Rows();
        for (Keyspace keyspace : Keyspace.values()) {
            for (String key : List.of("", "\0", "a", "lease-01", "\u00ff".repeat(30))) {
                if (keyspace.isTwin()) {
                    byte[] value = Bytes.bytes("of a neighbour");
                    rows.put(keyspace, TenantView.prefixed(NUMBER - 1, Bytes.bytes(key)), value);
                    rows.put(keyspace, TenantView.prefixed(NUMBER + 1, Bytes.bytes(key)), value);
                }
            }
        }
        return rows;
    }

    private <T> T shaped(Class<T> type, View real) {
        InvocationHandler handler = (proxy, method, arguments) -> call(real, method, arguments);
        return type.cast(
                Proxy.newProxyInstance(type.getClassLoader(), new Class<?>[] {type}, handler));
    }

    private @Nullable Object call(View real, Method method, Object[] arguments) throws Throwable {
        String name = method.getName();
        if (name.equals("restore")) {
            restore((SnapshotSource) arguments[0]);
            return null;
        } else if (name.equals("close") && real instanceof Engine) {
            close();
            return null;
        } else if (name.equals("defragment")) {
            cluster.defragment();
        } else if (name.equals("scan") && isOfDefault((Keyspace) arguments[0])) {
            arguments[0] = ((Keyspace) arguments[0]).role();
            return invoke(((TenantSnapshot) real).cluster(), method, arguments);
        }
        Object result = invoke(real, method, arguments);
        if (result instanceof Snapshot snapshot) {
            return shaped(Snapshot.class, snapshot);
        } else if (result instanceof WriteBatch batch) {
            return shaped(WriteBatch.class, batch);
        } else if (result instanceof Cursor rows && arguments[0] == Keyspace.META) {
            return new WithoutUsage(rows);
        } else if (name.equals("count") && arguments[0] == Keyspace.META) {
            return (Long) result - usageRows((byte[]) arguments[1], (byte[]) arguments[2]);
        }
        return result;
    }

    private static Object invoke(View view, Method method, Object[] arguments) throws Throwable {
        try {
            return method.invoke(view, arguments);
        } catch (InvocationTargetException e) {
            throw e.getCause();
        }
    }

    private static boolean isOfDefault(Keyspace keyspace) {
        return keyspace.isTwin() || keyspace == Keyspace.MEMBER;
    }

    private static int usageRows(byte[] from, byte @Nullable [] to) {
        boolean within =
                Arrays.compareUnsigned(from, USAGE) <= 0
                        && (to == null || Arrays.compareUnsigned(USAGE, to) < 0);
        return within ? 1 : 0;
    }

    private void restore(SnapshotSource source) {
        // The rows change their order below, so another engine has to find the damage.
        try (Engine checked = new MemoryEngine()) {
            checked.restore(source);
        }
        Rows all = Rows.copyOf(NEIGHBOURS).at(source.appliedIndex(), source.appliedTerm());
        source.forEach(
                (keyspace, key, value) -> {
                    if (isOfDefault(keyspace)) {
                        all.put(keyspace.role(), key, value);
                    } else {
                        all.put(keyspace.twin(), TenantView.prefixed(NUMBER, key), value);
                    }
                });
        cluster.restore(all);
        try (WriteBatch batch = cluster.begin()) {
            TenantSizes.recount(batch, NUMBER).write(batch, NUMBER);
            batch.commit();
        }
    }

    private void close() {
        if (closed) {
            return;
        }
        closed = true;
        try (cluster) {
            for (Keyspace keyspace : Keyspace.values()) {
                if (keyspace.isTwin()) {
                    assertSame(keyspace, new byte[0], TenantView.prefixed(NUMBER, new byte[0]));
                    assertSame(keyspace, TenantView.prefixed(NUMBER + 1, new byte[0]), null);
                }
            }
        }
    }

    private void assertSame(Keyspace keyspace, byte[] from, byte @Nullable [] to) {
        assertThat(Rows.drain(cluster.scan(keyspace, from, to, Direction.FORWARD)))
                .isNotEmpty()
                .isEqualTo(NEIGHBOURS.range(keyspace, from, to, Direction.FORWARD));
    }

    private record WithoutUsage(Cursor rows) implements Cursor {
        @Override
        public boolean next() {
            return rows.next() && (!TenantUsage.isRow(rows.key()) || rows.next());
        }

        @Override
        public byte[] key() {
            return rows.key();
        }

        @Override
        public byte[] value() {
            return rows.value();
        }

        @Override
        public boolean skipTo(byte[] key) {
            return rows.skipTo(key) && (!TenantUsage.isRow(rows.key()) || rows.next());
        }

        @Override
        public ByteBuffer borrowValue() {
            return rows.borrowValue();
        }

        @Override
        public ByteBuffer peekValue() {
            return rows.peekValue();
        }

        @Override
        public int valueBytes() {
            return rows.valueBytes();
        }

        @Override
        public Outline outline() {
            return rows.outline();
        }

        @Override
        public boolean isWorthSharing() {
            return rows.isWorthSharing();
        }

        @Override
        public void close() {
            rows.close();
        }
    }
}
