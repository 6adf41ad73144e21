package io.metastore.cli.bench.load;

import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.ArrayList;
import java.util.List;

/** Acquires and releases locks with the algorithm of etcd's clients. */
public final class LockLoad implements Workload {
    private final LoadContext context;
    private final String prefix;
    private final int locks;
    private final Leases leases;
    private final LockSeries series;
    private final List<LockClient> clients = new ArrayList<>();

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
        this.series = new LockSeries(context.series("lock"), context.series("unlock"));
    }

    @Override
    public List<Series> series() {
        return List.of(series.lock(), series.unlock());
    }

    @Override
    public List<Operation> prepare() {
        List<Long> ids = leases.grant();
        leases.keepAlive();
        for (int i = 0; i < ids.size(); i++) {
            String lock = prefix + "lock/" + i % locks + "/";
            var place = new LockKey(lock, ids.get(i));
            clients.add(new LockClient(context.connection(i), place, series, context.nanoTime()));
        }
        return List.copyOf(clients);
    }

    @Override
    public void finish() {
        clients.forEach(LockClient::close);
        leases.revoke();
    }
}
