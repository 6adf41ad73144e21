package io.metastore.cli;

import io.metastore.cli.etcdctl.cluster.EndpointTool;
import io.metastore.cli.etcdctl.cluster.MemberTool;
import io.metastore.cli.tool.CommandGroup;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.Tools;
import io.metastore.cli.tool.snapshot.BackupExportCommand;
import io.metastore.cli.tool.snapshot.BackupListCommand;
import io.metastore.cli.tool.snapshot.BackupPruneCommand;
import io.metastore.cli.tool.snapshot.BackupRunCommand;
import io.metastore.cli.tool.snapshot.BackupVerifyCommand;
import io.metastore.cli.tool.snapshot.SnapshotRestoreCommand;
import io.metastore.cli.tool.snapshot.SnapshotSaveCommand;
import io.metastore.cli.tool.snapshot.SnapshotStatusCommand;
import io.metastore.cli.tool.standby.StandbyCommands;
import java.util.Map;
import picocli.CommandLine;

/** Creates the commands that operate a cluster: endpoint, member, snapshot and check. */
final class ToolCommands {
    private ToolCommands() {}

    /**
     * Creates one of these commands.
     *
     * @param environment environment variables for default values of flags
     */
    static CommandLine create(String name, ToolContext context, Map<String, String> environment) {
        CommandLine command =
                switch (name) {
                    case "endpoint" -> EndpointTool.tree(context);
                    case "member" -> MemberTool.tree(context);
                    case "snapshot" -> snapshot(context);
                    case "backup" -> backup(context);
                    case "standby" -> StandbyCommands.tree(context);
                    case "export" -> new CommandLine(new BackupExportCommand(context));
                    case "check" -> new CommandLine(new CheckCommand(context));
                    default -> throw new IllegalArgumentException(name);
                };
        Tools.prepare(command, environment);
        return command;
    }

    private static CommandLine backup(ToolContext context) {
        return CommandGroup.of(
                        context,
                        "backup",
                        "Keeps a continuous backup, from which any second can be restored.",
                        "To get some keys back in a running cluster, see metastore undo --help.")
                .addSubcommand(new BackupRunCommand(context))
                .addSubcommand(new BackupListCommand(context))
                .addSubcommand(new SnapshotRestoreCommand(context))
                .addSubcommand(new BackupExportCommand(context))
                .addSubcommand(new BackupVerifyCommand(context))
                .addSubcommand(new BackupPruneCommand(context));
    }

    /** Commands for backups. */
    private static CommandLine snapshot(ToolContext context) {
        return CommandGroup.of(
                        context,
                        "snapshot",
                        "Backs up a cluster and creates a new cluster from a backup.")
                .addSubcommand(new SnapshotSaveCommand(context))
                .addSubcommand(new SnapshotStatusCommand(context))
                .addSubcommand(new SnapshotRestoreCommand(context));
    }
}
