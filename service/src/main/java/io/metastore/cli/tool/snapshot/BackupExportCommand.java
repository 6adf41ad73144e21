package io.metastore.cli.tool.snapshot;

import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.transfer.FileCommands;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Numbers;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Replay;
import io.metastore.continuous.RestorePoint;
import io.metastore.continuous.WorkDirectory;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.ArrayDeque;
import java.util.Objects;

/** {@code backup export}, or {@code export} with {@code --backup}. It needs no cluster. */
public final class BackupExportCommand {
    private final ToolContext context;
    private final Arguments flags;
    private long count;

    private BackupExportCommand(Invocation call) {
        context = call.context();
        flags = call.arguments();
    }

    public static Command command() {
        return Command.of(
                        "export",
                        "[location] [prefix]",
                        "Prints the keys with a prefix from a continuous backup, as lines of JSON.",
                        call -> new BackupExportCommand(call).run())
                .explained(
                        LocationOptions.DESCRIPTION
                                + " Without a prefix, all keys are printed. To bring keys back, see metastore undo --help.")
                .with(
                        Flag.text("backup", "The location, in place of the first argument."),
                        Flag.text("prefix", "The prefix, in place of the argument."),
                        BackupFlags.WORK_DIR,
                        ToolContext.PROGRESS)
                .with(PointOptions.FLAGS)
                .with(BackupFlags.LOCATION)
                .with(BackupFlags.TENANT)
                .examples(
                        "# The keys as they were just before a time:",
                        "backup export s3://backups/prod /config/ --before 09:41:07");
    }

    private int run() {
        var rest = new ArrayDeque<>(flags.words());
        String location =
                flags.text("backup").isEmpty()
                        ? Objects.requireNonNullElse(rest.poll(), "")
                        : flags.text("backup");
        String prefix =
                flags.isGiven("prefix")
                        ? flags.text("prefix")
                        : Objects.requireNonNullElse(rest.poll(), "");
        if (location.isEmpty() || !rest.isEmpty()) {
            throw new ToolUsageException("expected a location, and at most one prefix");
        }
        var options = new LocationOptions(flags);
        options.noteOtherTenants(location, context.console());
        long revision =
                options.use(
                        location,
                        (shelf, key) -> export(Catalog.read(options.open(shelf, key)), prefix));
        if (context.console().out().checkError()) {
            throw new ToolFailure("cannot write to standard output");
        }
        String plural = count == 1 ? "" : "s";
        PrintWriter err = context.console().err();
        err.printf("%d key%s of revision %d%n", count, plural, revision).flush();
        return ExitCode.OK;
    }

    private long export(Catalog catalog, String prefix) throws IOException {
        RestorePoint found = new PointOptions(flags).find(catalog, context.console());
        try (WorkDirectory room = WorkOption.open(flags);
                var shown = new ReplayProgress(context)) {
            new Replay(catalog, found, room.path(), shown.watchers())
                    .visit(
                            Numbers.bytes(prefix),
                            key -> {
                                shown.clear();
                                context.console().out().print(FileCommands.line(key));
                                count++;
                            });
        }
        return found.revision();
    }
}
