package io.metastore.cli.tool.standby;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.feed.StatusServer;
import io.metastore.cli.tool.snapshot.LocationOptions;
import io.metastore.cli.tool.snapshot.WorkOption;
import io.metastore.continuous.Location;
import io.metastore.continuous.WorkDirectory;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.io.InterruptedIOException;
import java.net.URI;
import java.util.concurrent.Callable;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Runs the follower of a standby. */
@Command(
        name = "follow",
        description = {
            "Keeps an empty MetaStore cluster equal to a running MetaStore or etcd, until it is promoted.",
            "The standby gets the same revisions, leases, users and roles. The source is not changed. Of several followers, one imports and the others stand by.%n"
        },
        footer = {
            "",
            "  metastore standby follow --from old:2379 --endpoints new:2379",
            "Next:",
            "  metastore standby status --endpoints new:2379",
            "  metastore standby switch --from old:2379 --endpoints new:2379",
            "Exits with 0 after a promotion, and with 3 if revisions are missing for good."
        })
final class FollowCommand implements Callable<Integer> {
    private final ToolContext context;

    @Mixin private SourceOptions source = new SourceOptions();
    @Mixin private ConnectionOptions target = new ConnectionOptions();
    @Mixin private LocationOptions location = new LocationOptions();
    @Mixin private WorkOption work = new WorkOption();

    @Option(
            names = "--backup",
            paramLabel = "<location>",
            description = "A continuous backup of the source, for revisions that it has compacted.")
    private String backup = "";

    @Option(
            names = "--spool-bytes",
            paramLabel = "<n>",
            description =
                    "How many changes may wait in --work-dir during the first copy (8589934592).")
    private long spoolBytes = 8L << 30;

    @Option(
            names = "--listen-metrics-url",
            paramLabel = "<url>",
            description = "Serve /metrics and /readyz here, such as http://127.0.0.1:2381.")
    private @Nullable URI listen;

    FollowCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (spoolBytes <= 0) {
            throw new ToolUsageException("--spool-bytes must be positive");
        }
        var status = new FollowerStatus(context.console(), spoolBytes);
        try (Sites sites = Sites.of(source, target);
                StatusServer server = StatusServer.at(listen, status);
                WorkDirectory directory = work.open();
                var unused = new ExitHook(directory::close)) {
            if (server != null) {
                status.log.log("serving /metrics and /readyz on port " + server.port());
            }
            checkBackup(status);
            return new Follower(sites, this::fill, directory.path(), status).run();
        } catch (IOException e) {
            throw new ToolFailure("cannot use --work-dir: " + Reasons.of(e), e);
        } catch (InterruptedException stopped) {
            return ExitCode.OK;
        }
    }

    /** A wrong key should show now, but a location that is away must not stop the follower. */
    private void checkBackup(FollowerStatus status) {
        try {
            if (!backup.isEmpty()) {
                location.use(backup, Location::open);
            }
        } catch (ToolFailure e) {
            status.log.failed("read --backup", e);
        }
    }

    private boolean fill(Epoch epoch) {
        return !backup.isEmpty()
                && location.use(
                        backup,
                        (shelf, key) -> {
                            try {
                                return BackupGap.fill(Location.open(shelf, key), epoch);
                            } catch (InterruptedException e) {
                                Thread.currentThread().interrupt();
                                throw new InterruptedIOException();
                            }
                        });
    }
}
