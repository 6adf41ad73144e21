package io.metastore.cli.etcdctl;

import io.metastore.api.EtcdVersion;
import io.metastore.cli.command.Command;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.etcdctl.auth.AuthCommands;
import io.metastore.cli.etcdctl.auth.RoleCommands;
import io.metastore.cli.etcdctl.auth.UserCommands;
import io.metastore.cli.etcdctl.browse.EditCommand;
import io.metastore.cli.etcdctl.browse.FindCommand;
import io.metastore.cli.etcdctl.browse.FolderCommands;
import io.metastore.cli.etcdctl.browse.HistoryCommand;
import io.metastore.cli.etcdctl.browse.SizeCommand;
import io.metastore.cli.etcdctl.cluster.AlarmCommands;
import io.metastore.cli.etcdctl.cluster.CheckConsistencyCommand;
import io.metastore.cli.etcdctl.cluster.CheckDatascaleCommand;
import io.metastore.cli.etcdctl.cluster.CheckPerfCommand;
import io.metastore.cli.etcdctl.cluster.DefragCommand;
import io.metastore.cli.etcdctl.cluster.DowngradeCommands;
import io.metastore.cli.etcdctl.cluster.EndpointCommands;
import io.metastore.cli.etcdctl.cluster.MemberCommands;
import io.metastore.cli.etcdctl.cluster.MoveLeaderCommand;
import io.metastore.cli.etcdctl.cluster.SettingsCommands;
import io.metastore.cli.etcdctl.cluster.SnapshotCommand;
import io.metastore.cli.etcdctl.cluster.UpgradeCommands;
import io.metastore.cli.etcdctl.context.ContextCommands;
import io.metastore.cli.etcdctl.kv.CompactionCommand;
import io.metastore.cli.etcdctl.kv.DelCommand;
import io.metastore.cli.etcdctl.kv.GetCommand;
import io.metastore.cli.etcdctl.kv.PutCommand;
import io.metastore.cli.etcdctl.kv.TxnCommand;
import io.metastore.cli.etcdctl.kv.WatchCommand;
import io.metastore.cli.etcdctl.lease.LeaseCommands;
import io.metastore.cli.etcdctl.lock.ElectCommand;
import io.metastore.cli.etcdctl.lock.LockCommand;
import io.metastore.cli.etcdctl.top.TopCommand;
import io.metastore.cli.etcdctl.transfer.FileCommands;
import io.metastore.cli.etcdctl.transfer.MirrorCommand;
import io.metastore.cli.etcdctl.undo.RevisionCommands;
import io.metastore.cli.flags.ExitCodes;
import java.util.List;

/** All commands. Only those that are needed are created, because that takes time. */
final class CommandTable {
    /** The commands of etcdctl, followed by those that only MetaStore has. */
    static final List<String> NAMES =
            List.of(
                    "get",
                    "put",
                    "del",
                    "txn",
                    "watch",
                    "compaction",
                    "lease",
                    "lock",
                    "elect",
                    "auth",
                    "user",
                    "role",
                    "endpoint",
                    "member",
                    "alarm",
                    "defrag",
                    "move-leader",
                    "snapshot",
                    "downgrade",
                    "check",
                    "make-mirror",
                    "version",
                    "ls",
                    "tree",
                    "du",
                    "find",
                    "history",
                    "diff",
                    "restore-keys",
                    "edit",
                    "export",
                    "import",
                    "context",
                    TopCommand.NAME,
                    "settings",
                    "log-level",
                    UpgradeCommands.NAME);

    private CommandTable() {}

    static Command create(String name) {
        return switch (name) {
            case "get" -> GetCommand.command();
            case "put" -> PutCommand.command();
            case "del" -> DelCommand.command();
            case "txn" -> TxnCommand.command();
            case "watch" -> WatchCommand.command();
            case "compaction" -> CompactionCommand.command();
            case "lease" -> LeaseCommands.command();
            case "lock" -> LockCommand.command();
            case "elect" -> ElectCommand.command();
            case "auth" -> AuthCommands.command();
            case "user" -> UserCommands.command();
            case "role" -> RoleCommands.command();
            case "endpoint" -> EndpointCommands.command();
            case "member" -> MemberCommands.command();
            case "alarm" -> AlarmCommands.command();
            case "defrag" -> DefragCommand.command();
            case "move-leader" -> MoveLeaderCommand.command();
            case "snapshot" -> SnapshotCommand.command();
            case "downgrade" -> DowngradeCommands.command();
            case "check" ->
                    Command.group(
                            "check",
                            "Checks the consistency, speed and memory of a cluster.",
                            CheckConsistencyCommand.command(),
                            CheckPerfCommand.command(),
                            CheckDatascaleCommand.command());
            case "make-mirror" -> MirrorCommand.command();
            case "version" ->
                    Command.of("version", "", "Prints the version.", CommandTable::version);
            case "ls" -> FolderCommands.ls();
            case "tree" -> FolderCommands.tree();
            case "du" -> SizeCommand.command();
            case "find" -> FindCommand.command();
            case "history" -> HistoryCommand.command();
            case "diff" -> RevisionCommands.diff();
            case "restore-keys" -> RevisionCommands.restoreKeys();
            case "edit" -> EditCommand.command();
            case "export" -> FileCommands.exportKeys();
            case "import" -> FileCommands.importKeys();
            case "settings" -> SettingsCommands.settings();
            case "log-level" -> SettingsCommands.logLevel();
            case "context" -> ContextCommands.command();
            case TopCommand.NAME -> TopCommand.command();
            case UpgradeCommands.NAME -> UpgradeCommands.command();
            default -> throw new IllegalArgumentException(name);
        };
    }

    private static int version(Invocation call) {
        String release = EtcdVersion.RELEASE;
        call.terminal()
                .print(
                        "etcdctl version: %s\nAPI version: %s\n"
                                .formatted(
                                        release, release.substring(0, release.lastIndexOf('.'))));
        return ExitCodes.OK;
    }
}
