package io.metastore.client;

import io.metastore.client.grpc.ConnectionOptions;
import io.metastore.client.grpc.GrpcConnection;
import io.metastore.client.kv.Bytes;
import io.metastore.client.kv.Condition;
import io.metastore.client.kv.Delete;
import io.metastore.client.kv.DeleteAnswer;
import io.metastore.client.kv.KeyValue;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.kv.Put;
import io.metastore.client.kv.Range;
import io.metastore.client.kv.Txn;
import io.metastore.client.kv.TxnAnswer;
import io.metastore.client.recipe.DaemonThreads;
import io.metastore.client.recipe.Loop;
import io.metastore.client.recipe.ThreadLoop;
import io.metastore.client.spi.Connection;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Executor;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;

/**
 * A store: its keys, and what locks, elections and caches need of it. Create one for each cluster,
 * and close it when you no longer need it. Any thread.
 *
 * <p>The methods for keys wait for the response, and throw a {@link MetaStoreException} if there is
 * none. Text is UTF-8. A read reflects every write that was acknowledged before it.
 */
public final class MetaStore implements AutoCloseable {
    /** How long {@link #close} waits for the store to free the locks. */
    private static final Duration CLOSE_MAX = Duration.ofSeconds(5);

    private static final String THREADS = "metastore-client";

    private final Connection connection;
    private final Loop loop;
    private final Executor callbacks;
    private final Runnable endThreads;
    private final Set<Session> sessions = ConcurrentHashMap.newKeySet();
    private volatile boolean closed;

    MetaStore(Connection connection, Loop loop, Executor callbacks, Runnable endThreads) {
        this.connection = connection;
        this.loop = loop;
        this.callbacks = callbacks;
        this.endThreads = endThreads;
    }

    /**
     * Connects to a cluster in the background.
     *
     * @param endpoints the client URLs of the members, such as {@code http://127.0.0.1:2379}
     */
    public static MetaStore connect(String... endpoints) {
        return connect(ConnectionOptions.of(endpoints));
    }

    /** Connects to a cluster with TLS, a user or other timeouts. */
    public static MetaStore connect(ConnectionOptions options) {
        return of(new GrpcConnection(options));
    }

    /** Uses a connection, and closes it when this object is closed. */
    public static MetaStore of(Connection connection) {
        ThreadLoop loop = new ThreadLoop(THREADS);
        ExecutorService callbacks =
                Executors.newCachedThreadPool(DaemonThreads.named(THREADS + "-callback"));
        return new MetaStore(
                connection,
                loop,
                callbacks,
                () -> {
                    loop.close();
                    callbacks.shutdown();
                });
    }

    /** The newest version of a key, if it exists. */
    public Optional<KeyValue> get(String key) {
        return Blocking.response(connection.range(Range.key(key))).first();
    }

    /**
     * All keys that start with a prefix, in their order and at one revision. It fails if that
     * revision is compacted before all are read.
     */
    public List<KeyValue> list(String prefix) {
        return Listing.all(connection, Range.prefix(prefix));
    }

    /** Writes a key, which then has no lease. Returns the revision of the write. */
    public long put(String key, String value) {
        return put(key, Bytes.of(value));
    }

    /** The same for a value that need not be text. */
    public long put(String key, Bytes value) {
        return commit(Txn.of(new Put(Bytes.of(key), value, 0))).revision();
    }

    /** Deletes a key. Returns whether it existed. */
    public boolean delete(String key) {
        return ((DeleteAnswer) commit(Txn.of(Delete.key(key))).answers().get(0)).deleted() > 0;
    }

    /**
     * Writes a key like {@link #put} if nobody has changed it since you read it.
     *
     * @param modRevision that of the version which you have read; 0 if the key must not exist
     * @return whether it was written
     */
    public boolean compareAndSet(String key, long modRevision, String value) {
        return compareAndSet(key, modRevision, Bytes.of(value));
    }

    /** The same for a value that need not be text. */
    public boolean compareAndSet(String key, long modRevision, Bytes value) {
        Bytes name = Bytes.of(key);
        Txn write = Txn.of(new Put(name, value, 0));
        return commit(write.when(Condition.modified(name, modRevision))).succeeded();
    }

    /** Carries out a transaction, at most once. */
    public TxnAnswer commit(Txn txn) {
        return Blocking.response(connection.txn(txn));
    }

    /** For requests that do not wait, and for leases and watches. */
    public Connection connection() {
        return connection;
    }

    boolean isClosed() {
        return closed;
    }

    Loop loop() {
        return loop;
    }

    Executor callbacks() {
        return callbacks;
    }

    void opened(Session session) {
        sessions.add(session);
    }

    void ended(Session session) {
        sessions.remove(session);
    }

    /** Closes all sessions, so that others get their locks at once, and then the connection. */
    @Override
    public void close() {
        closed = true;
        List<Session> open = List.copyOf(sessions);
        open.forEach(Session::closeAsync);
        CompletableFuture<?>[] revoked =
                open.stream()
                        .map(session -> session.revoked().toCompletableFuture())
                        .toArray(CompletableFuture<?>[]::new);
        Blocking.upTo(CLOSE_MAX, CompletableFuture.allOf(revoked));
        connection.close();
        endThreads.run();
    }
}
