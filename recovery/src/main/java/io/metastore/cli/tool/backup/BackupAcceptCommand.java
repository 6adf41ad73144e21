package io.metastore.cli.tool.backup;

import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.snapshot.LocationOptions;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Decisions;
import java.io.IOException;

/** Decides that the present lineage of a cluster is the right one. */
public final class BackupAcceptCommand {
    private BackupAcceptCommand() {}

    public static Command command() {
        String summary = "Accepts that the cluster of a continuous backup has another history.";
        return Command.of("accept", "[location]", summary, BackupAcceptCommand::run)
                .explained(
                        "The agent is then ready again, and the earlier timelines expire with --keep. Without --timeline, it only shows the timelines. "
                                + LocationOptions.DESCRIPTION)
                .with(
                        Flag.integer(
                                "timeline", 0, "The newest timeline, which is the one to accept."))
                .with(BackupFlags.LOCATION)
                .examples("backup accept backups --timeline 2");
    }

    private static int run(Invocation call) {
        return new LocationOptions(call.arguments(), "")
                .read(LocationOptions.named(call), catalog -> accept(call, catalog));
    }

    private static int accept(Invocation call, Catalog catalog) throws IOException {
        long held = catalog.heldTimeline();
        long newest = catalog.head().header().getTimeline();
        if (held == 0) {
            call.terminal().print("There is nothing to decide.\n");
            return ExitCode.OK;
        }
        if (call.arguments().number("timeline") != newest) {
            throw new ToolUsageException(
                    "the cluster is in timeline %d. Accept that with --timeline %d, or go back to another one with metastore backup restore (for etcd, backup snapshot):%s"
                            .formatted(newest, newest, TimelineChoice.lines(catalog, held)));
        }
        Decisions.accept(catalog.location(), newest);
        call.terminal()
                .print(
                        "Accepted timeline %d. The earlier ones expire with --keep.\n"
                                .formatted(newest));
        return ExitCode.OK;
    }
}
