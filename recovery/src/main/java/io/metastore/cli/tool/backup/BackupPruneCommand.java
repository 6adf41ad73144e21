package io.metastore.cli.tool.backup;

import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.tool.BackupFlags;
import io.metastore.cli.tool.snapshot.LocationOptions;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.Location;
import io.metastore.continuous.RestorePoint;
import io.metastore.continuous.TenantLocations;
import io.metastore.copy.AgentLog;
import io.metastore.feed.Base;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Times;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.time.Instant;
import java.time.ZoneId;
import java.util.Objects;
import java.util.Optional;

/** Deletes the old files of a continuous backup, as its agent does. */
public final class BackupPruneCommand {
    private BackupPruneCommand() {}

    public static Command command() {
        Flag keep =
                Flag.text("keep", "How far back from the newest point a restore must be possible.")
                        .mandatory();
        String summary = "Deletes what a continuous backup does not need for --keep.";
        return Command.of("prune", "[location]", summary, BackupPruneCommand::run)
                .explained(
                        "The newest base always stays. It works on a full disk, and while an agent runs. Gaps do not count as kept time. Without --tenant, it prunes each tenant too. "
                                + LocationOptions.DESCRIPTION)
                .with(keep, Flag.bool("dry-run", "Only say what would be deleted."))
                .with(BackupFlags.LOCATION)
                .with(BackupFlags.TENANT)
                .examples("backup prune backups --keep 2d --dry-run");
    }

    private static int run(Invocation call) {
        var options = new LocationOptions(call.arguments());
        long millis = FlagDuration.of(call.arguments(), "keep").toMillis();
        return options.read(
                LocationOptions.named(call), catalog -> run(call, options, catalog, millis));
    }

    private static int run(Invocation call, LocationOptions options, Catalog catalog, long millis)
            throws IOException {
        Location opened = catalog.location();
        boolean dryRun = call.arguments().isOn("dry-run");
        Optional<String> undecided =
                Objects.requireNonNullElse(opened.cluster(), catalog).undecided();
        if (undecided.isPresent()) {
            throw new CommandFailure("nothing was deleted, because " + undecided.get());
        }
        call.terminal().print(prune(catalog, millis, dryRun));
        int exitCode = ExitCode.OK;
        for (String tenant : options.otherTenants(Catalog.read(opened)).keySet()) {
            try {
                if (TenantLocations.has(opened.shelf(), tenant)) {
                    String result = prune(Catalog.read(opened.ofTenant(tenant)), millis, dryRun);
                    call.terminal().print("tenant %s: %s".formatted(tenant, result));
                }
            } catch (IOException | UncheckedIOException | ExplainedFailure e) {
                call.terminal().error("tenant %s: %s".formatted(tenant, AgentLog.reason(e)));
                exitCode = ExitCode.FAILURE;
            }
        }
        return exitCode;
    }

    private static String prune(Catalog catalog, long keepMillis, boolean dryRun)
            throws IOException {
        Optional<Base> oldest = catalog.oldestNeeded(keepMillis);
        if (oldest.isEmpty()) {
            return catalog.explainedDamage().isEmpty()
                    ? "Nothing is old enough.\n"
                    : "Nothing is old enough. To give up what is damaged, use a --keep that begins after it; see backup list.\n";
        }
        if (!dryRun) {
            catalog.location().keepFrom(oldest.get());
        }
        Instant second = RestorePoint.secondOf(oldest.get().getTimeMillis());
        String time = Times.show(second, ZoneId.systemDefault());
        return "%s all before the base of %s, at revision %d.\n"
                .formatted(dryRun ? "Would delete" : "Deleted", time, oldest.get().getRevision());
    }
}
