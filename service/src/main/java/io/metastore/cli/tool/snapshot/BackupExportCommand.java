package io.metastore.cli.tool.snapshot;

import io.metastore.cli.etcdctl.flags.Numbers;
import io.metastore.cli.etcdctl.transfer.FileCommands;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ProgressOption;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.Replay;
import io.metastore.continuous.RestorePoint;
import io.metastore.continuous.WorkDirectory;
import java.io.IOException;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** {@code export} with {@code --backup}, which needs a storage engine and no cluster. */
@Command(
        name = "export",
        description = "Prints the keys with a prefix from a continuous backup, as lines of JSON.%n",
        footer = {
            "",
            "Bring back deleted keys, and leave the others as they are:",
            "  metastore export --backup s3://backups/prod --to-time 09:41 /config/ | metastore import"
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
            required = true,
            description = LocationOptions.DESCRIPTION)
    private String location = "";

    @Parameters(paramLabel = "PREFIX", arity = "0..1", description = "All keys if there is none.")
    private String prefix = "";

    private long count;

    public BackupExportCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        long revision =
                options.use(
                        location, (shelf, key) -> export(Catalog.read(Location.open(shelf, key))));
        if (context.console().out().checkError()) {
            throw new ToolFailure("cannot write to standard output");
        }
        context.console().err().printf("%d keys of revision %d%n", count, revision).flush();
        return ExitCode.OK;
    }

    private long export(Catalog catalog) throws IOException {
        RestorePoint found = point.find(catalog, context.console());
        try (WorkDirectory room = work.open();
                var shown = new ReplayProgress(progress, context)) {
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
