package io.metastore.cli.tool.standby;

import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ExitHook;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.cli.tool.agent.AgentOptions;
import io.metastore.cli.tool.agent.StatusServer;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.cli.tool.snapshot.LocationOptions;
import io.metastore.cli.tool.snapshot.WorkOption;
import io.metastore.continuous.Location;
import io.metastore.continuous.Shelf;
import io.metastore.continuous.WorkDirectory;
import io.metastore.copy.AgentLog;
import io.metastore.copy.follower.Follower;
import io.metastore.copy.follower.FollowerStatus;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.Reasons;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.concurrent.Callable;
import java.util.concurrent.CancellationException;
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
    /** The exit code when a standby cannot go on, or does not keep up. */
    static final int BROKEN = 3;

    private final ToolContext context;

    @Mixin private SourceOptions source = new SourceOptions();
    @Mixin private ConnectionOptions target = new ConnectionOptions();
    @Mixin private LocationOptions location = new LocationOptions();
    @Mixin private AgentOptions running = new AgentOptions();
    @Mixin private WorkOption work = new WorkOption();

    @Option(
            names = "--backup",
            paramLabel = "<location>",
            description = "A continuous backup of the source, for revisions that it has compacted.")
    private String backup = "";

    FollowCommand(ToolContext context) {
        this.context = context;
    }

    @Override
    public Integer call() {
        long spoolBytes = running.spoolBytes();
        try (Sites sites = Sites.of(source, target);
                var opened = new OpenedBackup();
                WorkDirectory directory = work.open();
                var unused = new ExitHook(directory::close)) {
            AgentLog log = AgentOptions.log(sites.source(), context.console());
            var status = new FollowerStatus(sites.source().host(), log, spoolBytes);
            try (StatusServer unusedServer = running.serve(status, log)) {
                opened.check(log);
                var follower =
                        new Follower(
                                sites.source(), sites.target(), opened, directory.path(), status);
                return follower.run() ? ExitCode.OK : BROKEN;
            }
        } catch (IOException e) {
            throw new ToolFailure("cannot use --work-dir: " + Reasons.of(e), e);
        } catch (CancellationException interrupted) {
            return ExitCode.OK;
        }
    }

    /** The location of {@code --backup}. */
    private final class OpenedBackup implements Follower.Backup, AutoCloseable {
        private final @Nullable Shelf shelf = backup.isEmpty() ? null : location.shelf(backup);

        /** A wrong key should show now, but a location that is away must not stop the follower. */
        void check(AgentLog log) {
            try {
                var unused = open();
            } catch (IOException | UncheckedIOException | ExplainedFailure e) {
                log.failed("read --backup", e);
            }
        }

        @Override
        public @Nullable Location open() throws IOException {
            return shelf == null ? null : Location.open(shelf, location.key());
        }

        @Override
        public void close() {
            if (shelf != null) {
                shelf.close();
            }
        }
    }
}
