package io.metastore.cli.bench;

import io.metastore.cli.bench.load.KeyOrder;
import io.metastore.cli.bench.load.KeyPreloader;
import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.MixedLoad;
import io.metastore.cli.bench.load.PutLoad;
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

/** Measures a mix of reads and writes. */
@Command(
        name = "mixed",
        sortOptions = false,
        description = {
            "Measures a mix of reads and writes and reports them separately.",
            "Creates the keys first if any are missing.%n"
        },
        footer = {
            "",
            "Nine reads for each write, 5,000 requests per second:",
            "  metastore bench mixed --reads 90 --rate 5000 --clients 100 --duration 30s"
        })
final class MixedCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private KeyOptions keys = new KeyOptions();

    @Option(
            names = "--reads",
            paramLabel = "<percent>",
            defaultValue = "80",
            description = "Percentage of requests that are reads (${DEFAULT-VALUE}).")
    private int reads;

    @Mixin private ReadOptions read = new ReadOptions();

    MixedCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Keys space = keys.keys();
        OptionChecks.atLeast("--reads", reads, 0);
        OptionChecks.atMost("--reads", reads, MixedLoad.PERCENT, "it is a percentage");
        KeyOrder order = keys.order();
        Values values = keys.values(load.seed());
        var reading = read.reading(1, 0);
        return new LoadRun(context, load)
                .run(
                        "mixed",
                        loadContext -> {
                            var preloader =
                                    KeyPreloader.of(loadContext, space, values, load, context);
                            return new MixedLoad(
                                    loadContext,
                                    reads,
                                    new RangeLoad(loadContext, space, order, reading, preloader),
                                    new PutLoad(loadContext, space, order, values));
                        });
    }
}
