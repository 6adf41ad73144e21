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
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.Supplier;

/** All commands. Only those that are needed are created, because that takes time. */
final class CommandTable {
    /** The commands of etcdctl, followed by those that only MetaStore has. */
    private static final Map<String, Supplier<Command>> ALL = new LinkedHashMap<>();

    static {
        // Unlike a reference to a method, a lambda does not load its class yet.
        ALL.put("get", () -> GetCommand.command());
        ALL.put("put", () -> PutCommand.command());
        ALL.put("del", () -> DelCommand.command());
        ALL.put("txn", () -> TxnCommand.command());
        ALL.put("watch", () -> WatchCommand.command());
        ALL.put("compaction", () -> CompactionCommand.command());
        ALL.put("lease", () -> LeaseCommands.command());
        ALL.put("lock", () -> LockCommand.command());
        ALL.put("elect", () -> ElectCommand.command());
        ALL.put("auth", () -> AuthCommands.command());
        ALL.put("user", () -> UserCommands.command());
        ALL.put("role", () -> RoleCommands.command());
        ALL.put("endpoint", () -> EndpointCommands.command());
        ALL.put("member", () -> MemberCommands.command());
        ALL.put("alarm", () -> AlarmCommands.command());
        ALL.put("defrag", () -> DefragCommand.command());
        ALL.put("move-leader", () -> MoveLeaderCommand.command());
        ALL.put("snapshot", () -> SnapshotCommand.command());
        ALL.put("downgrade", () -> DowngradeCommands.command());
        ALL.put(
                "check",
                () ->
                        Command.group(
                                "check",
                                "Checks the consistency, speed and memory of a cluster.",
                                CheckConsistencyCommand.command(),
                                CheckPerfCommand.command(),
                                CheckDatascaleCommand.command()));
        ALL.put("make-mirror", () -> MirrorCommand.command());
        ALL.put(
                "version",
                () -> Command.of("version", "", "Prints the version.", CommandTable::version));
        ALL.put("ls", () -> FolderCommands.ls());
        ALL.put("tree", () -> FolderCommands.tree());
        ALL.put("du", () -> SizeCommand.command());
        ALL.put("find", () -> FindCommand.command());
        ALL.put("history", () -> HistoryCommand.command());
        ALL.put("diff", () -> RevisionCommands.diff());
        ALL.put("restore-keys", () -> RevisionCommands.restoreKeys());
        ALL.put("edit", () -> EditCommand.command());
        ALL.put("export", () -> FileCommands.exportKeys());
        ALL.put("import", () -> FileCommands.importKeys());
        ALL.put("context", () -> ContextCommands.command());
        ALL.put(TopCommand.NAME, () -> TopCommand.command());
        ALL.put("settings", () -> SettingsCommands.settings());
        ALL.put("log-level", () -> SettingsCommands.logLevel());
        ALL.put(UpgradeCommands.NAME, () -> UpgradeCommands.command());
    }

    private CommandTable() {}

    static Set<String> names() {
        return ALL.keySet();
    }

    static Command create(String name) {
        return Objects.requireNonNull(ALL.get(name), name).get();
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
