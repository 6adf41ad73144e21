package io.metastore.cli.etcdctl;

import io.metastore.cli.command.Command;
import io.metastore.cli.flags.Flag;
import java.util.Collection;
import java.util.List;
import java.util.stream.Collectors;

/** The help of commands, made from their descriptions. */
final class HelpText {
    private final String program;

    /**
     * @param program the name that the user has called
     */
    HelpText(String program) {
        this.program = program;
    }

    String all(List<Command> commands) {
        return """
        Reads and changes the data of a cluster and manages its members.

        Usage: %1$s <command> [flags]

        Commands:
        %2$s
        Run %1$s <command> --help for the flags of a command, and %1$s options for the flags of
        all commands.
        """
                .formatted(program, table(commands));
    }

    private static String table(List<Command> commands) {
        int width = commands.stream().mapToInt(command -> command.name().length()).max().orElse(0);
        return commands.stream()
                .map(
                        command ->
                                "  %s  %s%n"
                                        .formatted(
                                                padded(command.name(), width),
                                                command.usage().summary()))
                .collect(Collectors.joining());
    }

    /**
     * @param path the names of the groups and of the command
     */
    String of(String path, Command command) {
        if (command.isGroup()) {
            return """
            %s

            Usage: %s %s <command> [flags]

            Commands:
            %s"""
                    .formatted(description(command), program, path, table(command.subcommands()));
        }
        String arguments = command.usage().arguments();
        var text = new StringBuilder(description(command)).append("\n\nUsage: ");
        text.append(program).append(' ').append(path);
        text.append(arguments.isEmpty() ? "" : " " + arguments).append(" [flags]\n");
        if (!command.usage().examples().isEmpty()) {
            text.append("\nExamples:\n");
            command.usage()
                    .examples()
                    .forEach(line -> text.append("  %s %s%n".formatted(program, line)));
        }
        if (!command.flags().isEmpty()) {
            text.append("\nFlags:\n").append(flags(command.flags()));
        }
        return text.append("\nRun ")
                .append(program)
                .append(" options for the flags of all commands.\n")
                .toString();
    }

    private static String description(Command command) {
        return (command.usage().summary() + "\n\n" + command.usage().details()).strip();
    }

    String globalFlags() {
        return "These flags apply to all commands:\n" + flags(Command.globalFlags());
    }

    private static String flags(Collection<Flag> flags) {
        int width = flags.stream().mapToInt(flag -> shown(flag).length()).max().orElse(0);
        return flags.stream()
                .map(
                        flag ->
                                "  %s  %s%s%n"
                                        .formatted(
                                                padded(shown(flag), width),
                                                flag.help(),
                                                defaultValue(flag)))
                .collect(Collectors.joining());
    }

    private static String shown(Flag flag) {
        String letter = flag.letter() == ' ' ? "    " : "-" + flag.letter() + ", ";
        String type = flag.kind().label();
        return letter + "--" + flag.name() + (type.isEmpty() ? "" : " " + type);
    }

    private static String defaultValue(Flag flag) {
        boolean isObvious = List.of("", "0", "false").contains(flag.defaultValue());
        return isObvious ? "" : " Default: " + flag.defaultValue() + ".";
    }

    private static String padded(String text, int width) {
        return text + " ".repeat(width - text.length());
    }
}
