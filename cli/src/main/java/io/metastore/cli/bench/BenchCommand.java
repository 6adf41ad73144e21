package io.metastore.cli.bench;

import io.metastore.cli.tool.CommandGroup;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.Tools;
import java.util.Map;
import picocli.CommandLine;

/** The load generator, with one command for each kind of load. */
public final class BenchCommand {
    private static final String[] DESCRIPTION = {
        "Generates load on a running MetaStore or etcd cluster and"
                + " measures throughput and latency.",
        "All keys start with the prefix bench/. They are not deleted afterwards.%n"
    };

    private static final String[] FOOTER = {
        "",
        "Measure the highest write throughput of one member:",
        "  metastore bench put --clients 100 --connections 10 --duration 30s --warm-up 10s",
        "Measure latency at half that rate, which is closer to what users experience:",
        "  metastore bench put --clients 100 --connections 10 --duration 30s --rate 5000",
        "Measure reads on the leader and print JSON:",
        "  metastore bench range --target leader --clients 100 -w json",
        "Delete the keys that were written:",
        "  etcdctl del --prefix bench/",
        "",
        "docs/bench.md explains the numbers."
    };

    private BenchCommand() {}

    /**
     * Creates the command with its subcommands.
     *
     * @param environment environment variables for default values of flags
     */
    public static CommandLine tree(ToolContext context, Map<String, String> environment) {
        CommandLine tree =
                CommandGroup.of(context, "bench", DESCRIPTION)
                        .addSubcommand(new PutCommand(context))
                        .addSubcommand(new RangeCommand(context))
                        .addSubcommand(new TxnCommand(context))
                        .addSubcommand(new MixedCommand(context))
                        .addSubcommand(new WatchCommand(context))
                        .addSubcommand(new WatchLatencyCommand(context))
                        .addSubcommand(new LeaseKeepAliveCommand(context))
                        .addSubcommand(new LockCommand(context));
        tree.getCommandSpec().usageMessage().footer(FOOTER);
        Tools.prepare(tree, environment);
        return tree;
    }
}
