package io.metastore.cli.bench;

import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;

/** Measures the latency of events. */
@Command(
        name = "watch-latency",
        sortOptions = false,
        description = {
            "Measures the time from a put to the arrival of its event at each watcher.",
            "Sends 100 puts per second unless --rate is given. The time is"
                    + " measured from the moment a put is due, on a single clock.%n"
        },
        footer = {
            "",
            "One watcher, 100 puts per second:",
            "  metastore bench watch-latency --watchers 1 --total 1000",
            "500 watchers of 50 keys, with writes to all members:",
            "  metastore bench watch-latency --target all --watchers 500 --watched-keys 50 \\",
            "    --rate 1000 --duration 30s --clients 30"
        })
final class WatchLatencyCommand implements Callable<Integer> {
    private static final double RATE = 100;

    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions(RATE);
    @Mixin private WatchOptions watch = new WatchOptions();

    WatchLatencyCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        return watch.run("watch-latency", context, load);
    }
}
