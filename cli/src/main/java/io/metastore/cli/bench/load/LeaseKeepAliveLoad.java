package io.metastore.cli.bench.load;

import io.metastore.cli.bench.report.Series;
import io.metastore.cli.bench.run.LoadContext;
import io.metastore.cli.bench.run.Operation;
import io.metastore.cli.bench.run.Workload;
import java.util.ArrayList;
import java.util.List;

/** Renews leases. Each client has its own lease and stream. */
public final class LeaseKeepAliveLoad implements Workload {
    private final LoadContext context;
    private final Leases leases;
    private final Series renewals;

    public LeaseKeepAliveLoad(LoadContext context, long timeToLiveSeconds) {
        this.context = context;
        this.leases = new Leases(context, timeToLiveSeconds);
        this.renewals = context.series("lease-keepalive");
    }

    @Override
    public List<Series> series() {
        return List.of(renewals);
    }

    @Override
    public List<Operation> prepare() {
        List<Long> ids = leases.grant();
        List<Operation> clients = new ArrayList<>();
        for (int i = 0; i < ids.size(); i++) {
            clients.add(new KeepAliveClient(context.connection(i), ids.get(i), renewals));
        }
        return clients;
    }

    @Override
    public void finish() {
        leases.revoke();
    }
}
