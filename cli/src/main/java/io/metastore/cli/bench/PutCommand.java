package io.metastore.cli.bench;

import io.metastore.cli.bench.load.KeyOrder;
import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.PutLoad;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.bench.run.LoadRun;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures writes of single keys. */
@Command(
        name = "put",
        sortOptions = false,
        description = {
            "Measures throughput and latency of single-key writes.",
            "Creates keys or overwrites existing ones.%n"
        },
        footer = {
            "",
            "Highest throughput with 100 clients, after a warm-up:",
            "  metastore bench put --clients 100 --connections 10 --duration 30s --warm-up 10s",
            "1,000 values of 4 kB per second, spread over all members:",
            "  metastore bench put --target all --clients 30 --rate 1000 --value-size 4096",
            "Fill a cluster with a million keys:",
            "  metastore bench put --clients 200 --connections 10 --sequential \\",
            "    --key-space 1000000 --total 1000000"
        })
final class PutCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private KeyOptions keys = new KeyOptions();

    PutCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Keys space = keys.keys();
        KeyOrder order = keys.order();
        Values values = keys.values(load.seed());
        return new LoadRun(context, load)
                .run("put", loadContext -> new PutLoad(loadContext, space, order, values));
    }
}
