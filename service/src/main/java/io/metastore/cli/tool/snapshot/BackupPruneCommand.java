package io.metastore.cli.tool.snapshot;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolContext;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.RestorePoint;
import io.metastore.feed.Base;
import io.metastore.text.Times;
import java.io.IOException;
import java.time.ZoneId;
import java.util.Optional;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Deletes the old files of a continuous backup, as its agent does. */
@Command(
        name = "prune",
        description = {
            "Deletes what a continuous backup does not need for --keep. The newest base always stays.",
            "It works on a full disk, and while an agent runs. Gaps do not count as kept time.%n"
        },
        footer = {"", "  metastore backup prune backups --keep 2d --dry-run"})
public final class BackupPruneCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private LocationOptions options = new LocationOptions();

    @Parameters(paramLabel = "LOCATION", description = LocationOptions.DESCRIPTION)
    private String location = "";

    @Option(
            names = "--keep",
            paramLabel = "<duration>",
            required = true,
            description = "How far back from the newest point a restore must be possible.")
    private String keep = "";

    @Option(names = "--dry-run", description = "Only say what would be deleted.")
    private boolean dryRun;

    public BackupPruneCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        long millis = FlagDuration.of("--keep", keep).toMillis();
        context.console()
                .print(
                        options.use(
                                location,
                                (shelf, key) -> prune(Location.open(shelf, key), millis)));
        return ExitCode.OK;
    }

    private String prune(Location opened, long keepMillis) throws IOException {
        Catalog catalog = Catalog.read(opened);
        Optional<Base> oldest = catalog.oldestNeeded(keepMillis);
        if (oldest.isEmpty()) {
            return catalog.explainedDamage().isEmpty()
                    ? "Nothing is old enough.\n"
                    : "Nothing is old enough. To give up what is damaged, use a --keep that begins after it; see backup list.\n";
        }
        if (!dryRun) {
            opened.keepFrom(oldest.get());
        }
        return "%s all before the base of %s, at revision %d.\n"
                .formatted(
                        dryRun ? "Would delete" : "Deleted",
                        Times.show(
                                RestorePoint.secondOf(oldest.get().getTimeMillis()),
                                ZoneId.systemDefault()),
                        oldest.get().getRevision());
    }
}
