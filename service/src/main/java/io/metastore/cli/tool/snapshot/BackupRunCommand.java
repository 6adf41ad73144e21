package io.metastore.cli.tool.snapshot;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.agent.AgentOptions;
import io.metastore.cli.tool.agent.Members;
import io.metastore.cli.tool.agent.StatusServer;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.continuous.Location;
import io.metastore.continuous.WorkDirectory;
import io.metastore.copy.AgentLog;
import io.metastore.copy.Site;
import io.metastore.copy.agent.AgentSettings;
import io.metastore.copy.agent.AgentStatus;
import io.metastore.copy.agent.BackupAgent;
import io.metastore.copy.agent.Reporter;
import java.io.IOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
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
    private final ToolContext context;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private LocationOptions options = new LocationOptions();
    @Mixin private AgentOptions running = new AgentOptions();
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

    public BackupRunCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        var settings =
                new AgentSettings(
                        FlagDuration.of("--interval", interval),
                        FlagDuration.of("--base-every", baseEvery),
                        FlagDuration.of("--keep", keep),
                        running.spoolBytes());
        try (Site cluster = Members.site(connection)) {
            AgentLog log = AgentOptions.log(cluster, context.console());
            var status = new AgentStatus(cluster.host(), log, settings);
            try (StatusServer unused = running.serve(status, log)) {
                return options.use(
                        location,
                        (shelf, key) -> {
                            Location opened = Location.create(shelf, key);
                            WorkDirectory directory = work.open();
                            log.log(
                                    "backing up %s to %s"
                                            .formatted(connection.endpoints(), location));
                            try (var unusedReporter =
                                    new Reporter(cluster, opened, location, status)) {
                                return run(
                                        new BackupAgent(
                                                cluster,
                                                opened,
                                                settings,
                                                status,
                                                directory.path()),
                                        directory);
                            }
                        });
            }
        }
    }

    private static int run(BackupAgent agent, WorkDirectory directory) throws IOException {
        var done = new Semaphore(0);
        try (var unused = new ExitHook(() -> stop(agent, done))) {
            try (directory) {
                agent.run();
            } catch (CancellationException interrupted) {
                // Like a kill.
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
}
