package io.metastore.cli;

import io.metastore.cli.bench.BenchCommand;
import io.metastore.cli.cert.CertCommand;
import io.metastore.cli.command.Command;
import io.metastore.cli.etcdctl.cluster.EndpointCommands;
import io.metastore.cli.etcdctl.cluster.MemberCommands;
import io.metastore.cli.tool.Form;
import io.metastore.cli.tool.connection.ConnectionFlags;
import io.metastore.cli.tool.snapshot.BackupExportCommand;
import io.metastore.cli.tool.snapshot.BackupListCommand;
import io.metastore.cli.tool.snapshot.BackupPruneCommand;
import io.metastore.cli.tool.snapshot.BackupRunCommand;
import io.metastore.cli.tool.snapshot.BackupVerifyCommand;
import io.metastore.cli.tool.snapshot.SnapshotRestoreCommand;
import io.metastore.cli.tool.snapshot.SnapshotSaveCommand;
import io.metastore.cli.tool.snapshot.SnapshotStatusCommand;
import io.metastore.cli.tool.standby.StandbyCommands;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Predicate;
import java.util.function.Supplier;

/**
 * All tools, and what the launcher must know of them. Only the one that is called is created,
 * because that takes time and libraries.
 */
final class ToolTable {
    /** How the launcher starts the JVM. All but the first have the libraries of a member. */
    enum Start {
        SHORT,
        WHOLE,
        HASHING,
        COPYING,
        MEASURING
    }

    /**
     * @param agent the command of the group that keeps running; empty for none
     */
    record Tool(Supplier<Command> command, Start start, String agent) {}

    static final Map<String, Tool> ALL = new LinkedHashMap<>();

    static {
        // Unlike a reference to a method, a lambda does not load its class yet.
        add("version", () -> VersionCommand.command(), Start.SHORT, "");
        add("endpoint", () -> asTool(EndpointCommands.command()), Start.SHORT, "");
        add("member", () -> asTool(MemberCommands.command()), Start.SHORT, "");
        add("snapshot", () -> snapshot(), Start.HASHING, "");
        add("backup", () -> backup(), Start.COPYING, "run");
        add("standby", () -> StandbyCommands.command(), Start.WHOLE, "follow");
        add("export", () -> BackupExportCommand.command(), Start.SHORT, "");
        add("check", () -> CheckCommand.command(), Start.WHOLE, "");
        add("cert", () -> CertCommand.command(), Start.SHORT, "");
        add("bench", () -> BenchCommand.command(), Start.MEASURING, "");
    }

    private ToolTable() {}

    private static void add(String name, Supplier<Command> command, Start start, String agent) {
        ALL.put(name, new Tool(command, start, agent));
    }

    static List<String> names(Predicate<Tool> wanted) {
        return ALL.entrySet().stream()
                .filter(tool -> wanted.test(tool.getValue()))
                .map(Map.Entry::getKey)
                .toList();
    }

    /** A tool does not have the flags of all commands of etcdctl. */
    private static Command asTool(Command ofEtcdctl) {
        return ofEtcdctl.with(Form.FLAG).with(ConnectionFlags.OF_TOOLS);
    }

    private static Command snapshot() {
        return Command.group(
                "snapshot",
                "Backs up a cluster and creates a new cluster from a backup.",
                SnapshotSaveCommand.command(),
                SnapshotStatusCommand.command(),
                SnapshotRestoreCommand.command());
    }

    private static Command backup() {
        return Command.group(
                        "backup",
                        "Keeps a continuous backup, from which any second can be restored.",
                        BackupRunCommand.command(),
                        BackupListCommand.command(),
                        SnapshotRestoreCommand.command(),
                        BackupExportCommand.command(),
                        BackupVerifyCommand.command(),
                        BackupPruneCommand.command())
                .explained(
                        "To get some keys back in a running cluster, see metastore undo --help.");
    }
}
