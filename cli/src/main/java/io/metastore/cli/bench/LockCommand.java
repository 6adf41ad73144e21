package io.metastore.cli.bench;

import io.metastore.cli.bench.load.LockLoad;
import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.bench.run.LoadRun;
import io.metastore.cli.bench.run.OptionChecks;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures locks. */
@Command(
        name = "lock",
        sortOptions = false,
        description = {
            "Measures how long it takes to acquire and release a lock.",
            "Uses the algorithm of etcd's client libraries: each client"
                    + " creates a key with a lease and waits until the key before its"
                    + " own is deleted. One request acquires and releases the lock.%n"
        },
        footer = {
            "",
            "Ten clients that compete for the same lock:",
            "  metastore bench lock --clients 10 --total 1000",
            "100 clients, each with its own lock:",
            "  metastore bench lock --clients 100 --locks 100 --connections 10"
        })
final class LockCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private PrefixOption prefix = new PrefixOption();
    @Mixin private LeaseOptions leases = new LeaseOptions();

    @Option(
            names = "--locks",
            paramLabel = "<n>",
            defaultValue = "1",
            description = "Number of different locks, spread over the clients (${DEFAULT-VALUE}).")
    private int locks;

    LockCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        OptionChecks.atLeast("--locks", locks, 1);
        long seconds = leases.timeToLiveSeconds();
        return new LoadRun(context, load)
                .run(
                        "lock",
                        loadContext -> new LockLoad(loadContext, prefix.text(), locks, seconds));
    }
}
