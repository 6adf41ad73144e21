package io.metastore.cli.bench.load;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.Attempt;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.client.Held;
import io.metastore.client.MetaStore;
import io.metastore.client.Mutex;
import io.metastore.client.Session;
import io.metastore.client.SessionOptions;
import io.metastore.client.grpc.GrpcConnection;
import io.metastore.client.kv.MetaStoreException;
import io.metastore.client.recipe.Failures;
import java.util.ArrayList;
import java.util.List;

/** Acquires and releases locks with the Java client. */
public final class LockLoad implements Workload {
    private static final Status EXPIRED = Status.NOT_FOUND.withDescription("the lease has expired");

    private final LoadContext context;
    private final String prefix;
    private final int locks;
    private final Leases leases;
    private final Series lock;
    private final Series unlock;
    private final List<MetaStore> stores = new ArrayList<>();
    private final List<Session> sessions = new ArrayList<>();

    /**
     * Creates the load.
     *
     * @param locks number of different locks, spread over the clients
     */
    public LockLoad(LoadContext context, String prefix, int locks, long timeToLiveSeconds) {
        this.context = context;
        this.prefix = prefix;
        this.locks = locks;
        this.leases = new Leases(context, timeToLiveSeconds);
        this.lock = context.series("lock");
        this.unlock = context.series("unlock");
    }

    @Override
    public List<Series> series() {
        return List.of(lock, unlock);
    }

    @Override
    public List<Operation> prepare() {
        List<Long> ids = leases.grant();
        for (Connection connection : context.connections()) {
            stores.add(MetaStore.of(new GrpcConnection(connection.channel(), context.answerMax())));
        }
        return context.operations(number -> client(number, ids.get(number)));
    }

    private Operation client(int number, long lease) {
        var options = SessionOptions.defaults().withLease(lease).withExecutor(Runnable::run);
        try {
            Session session = Session.open(stores.get(number % stores.size()), options);
            sessions.add(session);
            var mutex = new Mutex(session, prefix + "lock/" + number % locks);
            return attempt -> acquire(attempt, mutex, session);
        } catch (MetaStoreException e) {
            throw context.connection(number).failure(status(e));
        }
    }

    private void acquire(Attempt attempt, Mutex mutex, Session session) {
        mutex.lockAsync()
                .minimalCompletionStage()
                .whenComplete(
                        (held, failure) -> {
                            if (failure == null) {
                                release(attempt, held, session);
                            } else {
                                attempt.failed(lock, status(failure));
                            }
                        });
    }

    private void release(Attempt attempt, Held held, Session session) {
        lock.recordSince(attempt.dueNanos());
        long since = context.nanoTime().getAsLong();
        held.unlockAsync()
                .thenRun(
                        () -> {
                            if (session.isAlive()) {
                                attempt.succeeded(unlock, since);
                            } else {
                                attempt.failed(unlock, EXPIRED.asRuntimeException());
                            }
                        });
    }

    /** A failure that no member has caused is the end of the session. */
    private static StatusRuntimeException status(Throwable failure) {
        Throwable cause = Failures.cause(failure);
        return (cause.getCause() == null ? EXPIRED : Status.fromThrowable(cause))
                .asRuntimeException();
    }

    @Override
    public void finish() {
        // Revoking all leases together takes less time if the cluster is down.
        sessions.forEach(Session::orphan);
        leases.revoke();
        stores.forEach(MetaStore::close);
    }
}
