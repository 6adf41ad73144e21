package io.metastore.cli.bench;

import io.metastore.cli.bench.load.KeyOrder;
import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.TxnLoad;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.run.LoadOptions;
import io.metastore.cli.bench.run.LoadRun;
import io.metastore.cli.bench.run.OptionChecks;
import io.metastore.cli.tool.ToolContext;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Measures transactions. */
@Command(
        name = "txn",
        sortOptions = false,
        description = {
            "Measures throughput and latency of transactions.",
            "Each transaction makes one comparison, which succeeds, and"
                    + " writes --ops adjacent keys.%n"
        },
        footer = {
            "",
            "Transactions of ten keys with 100 clients:",
            "  metastore bench txn --ops 10 --clients 100 --connections 10 --duration 30s"
        })
final class TxnCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LoadOptions load = new LoadOptions();
    @Mixin private KeyOptions keys = new KeyOptions();

    @Option(
            names = "--ops",
            paramLabel = "<n>",
            defaultValue = "2",
            description =
                    "Number of keys that each transaction writes; servers accept up"
                            + " to --max-txn-ops, by default 128 (${DEFAULT-VALUE}).")
    private int ops;

    TxnCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        Keys space = keys.keys();
        OptionChecks.atLeast("--ops", ops, 1);
        KeyOrder order = keys.order("--ops", ops);
        Values values = keys.values(load.seed());
        return new LoadRun(context, load)
                .run("txn", loadContext -> new TxnLoad(loadContext, space, order, values, ops));
    }
}
