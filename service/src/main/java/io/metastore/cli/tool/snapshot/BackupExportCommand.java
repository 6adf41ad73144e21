package io.metastore.cli.tool.snapshot;

import io.metastore.cli.etcdctl.transfer.FileCommands;
import io.metastore.cli.flags.Numbers;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ProgressOption;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.Replay;
import io.metastore.continuous.RestorePoint;
import io.metastore.continuous.WorkDirectory;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code backup export}, or {@code export} with {@code --backup}. It needs no cluster. */
@Command(
        name = "export",
        description = "Prints the keys with a prefix from a continuous backup, as lines of JSON.%n",
        footer = {
            "",
            "The keys as they were just before a time:",
            "  metastore backup export s3://backups/prod /config/ --before 09:41:07",
            "To bring them back, see metastore undo --help."
        })
public final class BackupExportCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LocationOptions options = new LocationOptions();
    @Mixin private PointOptions point = new PointOptions();
    @Mixin private ProgressOption progress = new ProgressOption();
    @Mixin private WorkOption work = new WorkOption();

    @Option(
            names = "--backup",
            paramLabel = "<location>",
            description = "The location, in place of the first argument.")
    private String location = "";

    @Option(
            names = "--prefix",
            paramLabel = "<prefix>",
            description = "The prefix, in place of the argument.")
    private @Nullable String prefix;

    @Parameters(
            paramLabel = "LOCATION [PREFIX]",
            arity = "0..2",
            hideParamSyntax = true,
            description = LocationOptions.DESCRIPTION + " Without a prefix, all keys are printed.")
    private List<String> words = List.of();

    private long count;

    public BackupExportCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var rest = new ArrayDeque<>(words);
        location = location.isEmpty() ? Objects.requireNonNullElse(rest.poll(), "") : location;
        prefix = prefix == null ? rest.poll() : prefix;
        if (location.isEmpty() || !rest.isEmpty()) {
            throw new ToolUsageException("expected a location, and at most one prefix");
        }
        long revision =
                options.use(
                        location, (shelf, key) -> export(Catalog.read(Location.open(shelf, key))));
        if (context.console().out().checkError()) {
            throw new ToolFailure("cannot write to standard output");
        }
        context.console()
                .err()
                .printf("%d key%s of revision %d%n", count, count == 1 ? "" : "s", revision)
                .flush();
        return ExitCode.OK;
    }

    private long export(Catalog catalog) throws IOException {
        RestorePoint found = point.find(catalog, context.console());
        try (WorkDirectory room = work.open();
                var shown = new ReplayProgress(progress, context)) {
            new Replay(catalog, found, room.path(), shown.watchers())
                    .visit(
                            Numbers.bytes(Objects.requireNonNullElse(prefix, "")),
                            key -> {
                                shown.clear();
                                context.console().out().print(FileCommands.line(key));
                                count++;
                            });
        }
        return found.revision();
    }
}
