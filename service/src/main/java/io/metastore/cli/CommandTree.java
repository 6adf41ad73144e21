package io.metastore.cli;

import io.metastore.app.config.SettingException;
import io.metastore.cli.bench.BenchCommand;
import io.metastore.cli.cert.CertCommand;
import io.metastore.cli.etcdctl.Etcdctl;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.HelpOption;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.text.ExplainedFailure;
import io.metastore.text.NearestName;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;
import picocli.CommandLine;
import picocli.CommandLine.Help.Ansi;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.ParameterException;
import picocli.CommandLine.UnmatchedArgumentException;

/** All commands. As in etcd, the server starts if the first argument is a flag. */
final class CommandTree {
    private static final List<String> NAMES =
            List.of(
                    ServerCommand.NAME,
                    "version",
                    "endpoint",
                    "member",
                    "snapshot",
                    "backup",
                    "standby",
                    "export",
                    "check",
                    "cert",
                    "bench");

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
        List<String> command = Dispatch.normalised(arguments);
        if (command.get(0).equals(ServerCommand.NAME)) {
            // A member starts noticeably faster without the classes of the other commands.
            return serve(command.subList(1, command.size()));
        }
        return others(command.get(0)).execute(command.toArray(String[]::new));
    }

    private int serve(List<String> arguments) {
        try {
            return new ServerCommand(console, runner).run(arguments);
        } catch (SettingException e) {
            console.error(e.getMessage());
            return ExitCode.USAGE;
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /**
     * Only creates the command that is called, because that takes time and libraries. Of the
     * others, misspelt names need the right ones.
     */
    private CommandLine others(String called) {
        var commands = new CommandLine(new RootCommand(console));
        for (String name : NAMES) {
            commands.addSubcommand(
                    name,
                    name.equals(called) ? create(name) : new CommandLine(CommandSpec.create()));
        }
        // These settings apply to all commands added so far.
        return commands.setExpandAtFiles(false)
                .setOut(console.out())
                .setErr(console.err())
                .setColorScheme(CommandLine.Help.defaultColorScheme(Ansi.OFF))
                .setParameterExceptionHandler((e, args) -> usage(console, e))
                .setExecutionExceptionHandler((e, line, result) -> failed(console, e));
    }

    private CommandLine create(String name) {
        return switch (name) {
            case "version" ->
                    new CommandLine(new VersionCommand(console)).addMixin("help", new HelpOption());
            case "cert" -> CertCommand.tree(tools, environment);
            case "bench" -> BenchCommand.tree(tools, environment);
            default -> ToolCommands.create(name, tools, environment);
        };
    }

    private static int usage(Console console, ParameterException wrong) {
        String command = wrong.getCommandLine().getCommandSpec().qualifiedName();
        console.error("%s (see %s --help)".formatted(message(wrong), command));
        return ExitCode.USAGE;
    }

    private static String message(ParameterException wrong) {
        if (!(wrong instanceof UnmatchedArgumentException unmatched)) {
            return wrong.getMessage();
        }
        String word = unmatched.getUnmatched().get(0);
        if (word.equals("restore") && wrong.getCommandLine().getParent() == null) {
            return "unknown command \"restore\"; undo brings back keys, and backup restore a whole cluster";
        }
        String meant = meant(unmatched, word).map("; did you mean %s?"::formatted).orElse("");
        boolean takesCommands = !wrong.getCommandLine().getSubcommands().isEmpty();
        String kind = unmatched.isUnknownOption() ? "flag" : takesCommands ? "command" : "argument";
        return "unknown %s \"%s\"%s".formatted(kind, word, meant);
    }

    /** Picocli does not know the commands that are shared with etcdctl. */
    private static Optional<String> meant(UnmatchedArgumentException unmatched, String word) {
        boolean command =
                unmatched.getCommandLine().getParent() == null && !unmatched.isUnknownOption();
        List<String> names = Stream.concat(NAMES.stream(), Etcdctl.names().stream()).toList();
        return NearestName.of(word, command ? names : List.of())
                .or(() -> unmatched.getSuggestions().stream().findFirst());
    }

    private static int failed(Console console, Exception failure) throws Exception {
        if (failure instanceof SettingException || failure instanceof ToolUsageException) {
            console.error(failure.getMessage());
            return ExitCode.USAGE;
        }
        if (failure instanceof ExplainedFailure) {
            console.error(failure.getMessage());
            return ExitCode.FAILURE;
        }
        throw failure;
    }
}
