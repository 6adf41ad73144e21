package io.metastore.cli;

import io.metastore.cli.command.ToolRunner;
import io.metastore.cli.etcdctl.Etcdctl;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Terminal;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ToolContext;
import io.metastore.settings.SettingException;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/** All commands. As in etcd, the server starts if the first argument is a flag. */
final class CommandTree {
    private final Console console;
    private final NodeRunner runner;
    private final ToolContext tools;
    private final Map<String, String> environment;

    /**
     * @param environment environment variables for the tools' flags
     */
    CommandTree(
            Console console,
            NodeRunner runner,
            ToolContext tools,
            Map<String, String> environment) {
        this.console = console;
        this.runner = runner;
        this.tools = tools;
        this.environment = environment;
    }

    /** Runs a command and returns its exit code. */
    int run(List<String> arguments) {
        try {
            return start(Dispatch.normalised(arguments));
        } catch (SettingException e) {
            console.error(e.getMessage());
            return ExitCode.USAGE;
        }
    }

    private int start(List<String> command) {
        if (command.get(0).equals(ServerCommand.NAME)) {
            // A member starts noticeably faster without the classes of the other commands.
            return serve(command.subList(1, command.size()));
        }
        if (command.get(0).equals("--help")) {
            console.print(ProgramHelp.TEXT);
            return ExitCode.OK;
        }
        ToolTable tool = ToolTable.named(command.get(0));
        if (tool == null) {
            console.error(unknown(command.get(0)) + " (see metastore --help)");
            return ExitCode.USAGE;
        }
        return new ToolRunner(tools, Terminal.ofProcess(environment))
                .run(tool.command(), command.subList(1, command.size()));
    }

    private int serve(List<String> arguments) {
        try {
            return new ServerCommand(console, runner).run(arguments);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String unknown(String name) {
        if (name.equals("restore")) {
            return "unknown command \"restore\"; undo brings back keys, and backup restore a whole cluster";
        }
        List<String> names = new ArrayList<>(List.of(ServerCommand.NAME));
        names.addAll(ToolTable.names(tool -> true));
        names.addAll(Etcdctl.names());
        return ToolRunner.unknown(name, names);
    }
}
