package io.metastore.cli.bench;

import io.metastore.cli.bench.load.LeaseKeepAliveLoad;
import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.bench.run.LoadRun;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the renewal of leases. */
@Command(
        name = "lease-keepalive",
        sortOptions = false,
        description = {
            "Measures throughput and latency of lease renewals.",
            "Each client has its own lease and stream. The leases are revoked at the end.%n"
        },
        footer = {
            "",
            "Renew 1,000 leases once per second each:",
            "  metastore bench lease-keepalive --clients 1000 --connections 10 --rate 1000 \\",
            "    --duration 30s"
        })
final class LeaseKeepAliveCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private LeaseOptions leases = new LeaseOptions();

    LeaseKeepAliveCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        long seconds = leases.timeToLiveSeconds();
        return new LoadRun(context, load)
                .run(
                        "lease-keepalive",
                        loadContext -> new LeaseKeepAliveLoad(loadContext, seconds));
    }
}
