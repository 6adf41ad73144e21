package io.metastore.cli.bench;

import io.metastore.cli.bench.load.KeyOrder;
import io.metastore.cli.bench.load.KeyPreloader;
import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.RangeLoad;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.bench.run.LoadRun;
import io.metastore.cli.bench.run.OptionChecks;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures reads. */
@Command(
        name = "range",
        sortOptions = false,
        description = {
            "Measures throughput and latency of reads.",
            "Creates the keys first if any are missing.%n"
        },
        footer = {
            "",
            "Highest throughput of linearizable reads with 100 clients:",
            "  metastore bench range --clients 100 --connections 10 --duration 30s --warm-up 10s",
            "Serializable reads from followers only:",
            "  metastore bench range --serializable --target followers --clients 100",
            "Ten range reads of 1,000 keys per second:",
            "  metastore bench range --range-keys 1000 --rate 10 --total 300 --clients 10"
        })
final class RangeCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private KeyOptions keys = new KeyOptions();

    @Option(
            names = "--range-keys",
            paramLabel = "<n>",
            defaultValue = "1",
            description = "Number of adjacent keys in each request (${DEFAULT-VALUE}).")
    private int rangeKeys;

    @Option(
            names = "--limit",
            paramLabel = "<n>",
            defaultValue = "0",
            description =
                    "Maximum number of keys in each response; 0 means no limit"
                            + " (${DEFAULT-VALUE}).")
    private long limit;

    @Mixin private ReadOptions read = new ReadOptions();

    RangeCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Keys space = keys.keys();
        OptionChecks.atLeast("--range-keys", rangeKeys, 1);
        OptionChecks.atLeast("--limit", limit, 0);
        KeyOrder order = keys.order("--range-keys", rangeKeys);
        Values values = keys.values(load.seed());
        var reading = read.reading(rangeKeys, limit);
        return new LoadRun(context, load)
                .run(
                        "range",
                        loadContext ->
                                new RangeLoad(
                                        loadContext,
                                        space,
                                        order,
                                        reading,
                                        KeyPreloader.of(
                                                loadContext, space, values, load, context)));
    }
}
