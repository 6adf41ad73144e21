package io.metastore.cli.tool.snapshot;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.feed.AgentSettings;
import io.metastore.cli.tool.feed.AgentStatus;
import io.metastore.cli.tool.feed.BackupAgent;
import io.metastore.cli.tool.feed.StatusServer;
import io.metastore.continuous.Location;
import io.metastore.continuous.WorkDirectory;
import io.metastore.text.Times;
import java.io.IOException;
import java.net.URI;
import java.time.Duration;
import java.util.concurrent.Callable;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Runs the agent of a continuous backup. */
@Command(
        name = "run",
        description = {
            "Keeps a continuous backup of a MetaStore or etcd cluster, until it is stopped.",
            "It stores a snapshot from time to time, and all changes in between. It changes"
                    + " nothing in the cluster. With authentication, its user needs the role root."
                    + " Of several agents with the same location, one writes and the others stand"
                    + " by.%n"
        },
        footer = {
            "",
            "Encrypted, in S3:",
            "  openssl rand -base64 32 > backup.key",
            "  metastore backup run s3://backups/prod --key-file backup.key",
            "Next:",
            "  metastore backup list LOCATION                        shows what can be restored",
            "  metastore snapshot restore LOCATION --to-time 09:41   creates a new cluster"
        })
public final class BackupRunCommand implements Callable<Integer> {
    private static final Duration INTERVAL_MIN = Duration.ofMillis(100);

    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private LocationOptions options = new LocationOptions();
    @Mixin private WorkOption work = new WorkOption();

    @Parameters(paramLabel = "LOCATION", description = LocationOptions.DESCRIPTION)
    private String location = "";

    @Option(
            names = "--interval",
            paramLabel = "<duration>",
            description = "How often changes are stored. A disaster loses this much (5s).")
    private String interval = "5s";

    @Option(
            names = "--base-every",
            paramLabel = "<duration>",
            description =
                    "How often a snapshot is stored. A restore replays the changes since (6h).")
    private String baseEvery = "6h";

    @Option(
            names = "--keep",
            paramLabel = "<duration>",
            description = "How far back a restore must be possible. Older files are deleted (7d).")
    private String keep = "7d";

    @Option(
            names = "--spool-bytes",
            paramLabel = "<n>",
            description =
                    "How much may wait in --work-dir while the location is away (8589934592).")
    private long spoolBytes = 8L << 30;

    @Option(
            names = "--listen-metrics-url",
            paramLabel = "<url>",
            description = "Serve /metrics and /readyz here, such as http://127.0.0.1:2381.")
    private @Nullable URI listen;

    public BackupRunCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        if (spoolBytes <= 0) {
            throw new ToolUsageException("--spool-bytes must be positive");
        }
        var settings =
                new AgentSettings(
                        duration("--interval", interval),
                        duration("--base-every", baseEvery),
                        duration("--keep", keep),
                        spoolBytes);
        // Wrong flags and unreadable certificates do not get better by trying again.
        connection.connect(connection.endpoints().get(0)).close();
        var status = new AgentStatus(context.console(), settings);
        try (StatusServer server = StatusServer.at(listen, status)) {
            if (server != null) {
                status.log("serving /metrics and /readyz on port " + server.port());
            }
            return options.use(
                    location, (shelf, key) -> run(Location.create(shelf, key), settings, status));
        }
    }

    private int run(Location opened, AgentSettings settings, AgentStatus status)
            throws IOException {
        var done = new Semaphore(0);
        WorkDirectory directory = work.open();
        var agent = new BackupAgent(opened, connection, settings, status, directory.path());
        try (var unused = new ExitHook(() -> stop(agent, done))) {
            try (directory) {
                status.log("backing up %s to %s".formatted(connection.endpoints(), location));
                agent.run();
            } catch (InterruptedException e) {
                Thread.currentThread().interrupt();
            } finally {
                done.release();
            }
        }
        return ExitCode.OK;
    }

    private static void stop(BackupAgent agent, Semaphore done) {
        agent.stop();
        try {
            var unused = done.tryAcquire(2 * BackupAgent.DRAIN.toMillis(), TimeUnit.MILLISECONDS);
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    private static Duration duration(String flag, String text) {
        try {
            Duration duration = Times.duration(text);
            if (duration.compareTo(INTERVAL_MIN) < 0) {
                throw new ToolUsageException(flag + " must be at least 100ms");
            }
            return duration;
        } catch (IllegalArgumentException wrong) {
            throw new ToolUsageException("%s: expected %s".formatted(flag, wrong.getMessage()));
        }
    }
}
