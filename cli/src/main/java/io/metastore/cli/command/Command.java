package io.metastore.cli.command;

import io.metastore.cli.flags.Dialect;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.Output;
import io.metastore.cli.tool.connection.ConnectionFlags;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Stream;

/**
 * A command, or a group of commands.
 *
 * @param flags the flags of this command only
 * @param action what it does; nothing for a group
 * @param subcommands the commands of a group
 * @param dialect how it words its errors, and which exit codes it has
 */
public record Command(
        String name,
        Usage usage,
        List<Flag> flags,
        Action action,
        List<Command> subcommands,
        Dialect dialect) {
    public static final Flag HELP = Flag.bool("help", "Show the help.").or('h');

    /**
     * What the help shows.
     *
     * @param arguments the words after the name, such as {@code <key> [range_end]}. A tool gets at
     *     least those in angle brackets, and at most all
     * @param summary one sentence
     * @param details lines that only the help of this command has; may be empty
     * @param examples command lines without the name of the program. Comments begin with #, and
     *     further lines of a command with a space
     */
    public record Usage(String arguments, String summary, String details, List<String> examples) {
        public List<String> words() {
            return arguments.isEmpty() ? List.of() : List.of(arguments.split(" ", -1));
        }
    }

    /** What a command does. */
    @FunctionalInterface
    public interface Action {
        /** Runs the command and returns its exit code. */
        int run(Invocation call);
    }

    public Command {
        flags = List.copyOf(flags);
        subcommands = List.copyOf(subcommands);
    }

    /** A command without flags and examples. */
    public static Command of(String name, String arguments, String summary, Action action) {
        return new Command(
                name,
                new Usage(arguments, summary, "", List.of()),
                List.of(),
                action,
                List.of(),
                Dialect.ETCDCTL);
    }

    /** A command that only has subcommands. */
    public static Command group(String name, String summary, Command... subcommands) {
        return new Command(
                name,
                new Usage("", summary, "", List.of()),
                List.of(),
                call -> {
                    throw new IllegalStateException(name + " is a group");
                },
                Arrays.asList(subcommands),
                Dialect.ETCDCTL);
    }

    /** The same command with further flags. In a group, each command gets them. */
    public Command with(Flag... more) {
        return with(Arrays.asList(more));
    }

    public Command with(List<Flag> more) {
        if (isGroup()) {
            return new Command(
                    name,
                    usage,
                    flags,
                    action,
                    subcommands.stream().map(below -> below.with(more)).toList(),
                    dialect);
        }
        return new Command(
                name,
                usage,
                Stream.concat(flags.stream(), more.stream()).toList(),
                action,
                subcommands,
                dialect);
    }

    /** The same command with examples for its help. */
    public Command examples(String... lines) {
        var shown =
                new Usage(
                        usage.arguments(), usage.summary(), usage.details(), Arrays.asList(lines));
        return new Command(name, shown, flags, action, subcommands, dialect);
    }

    /** The same command with more than the summary in its help. */
    public Command explained(String details) {
        var shown = new Usage(usage.arguments(), usage.summary(), details, usage.examples());
        return new Command(name, shown, flags, action, subcommands, dialect);
    }

    /** The same command, and all below it, as a tool. */
    public Command asTool() {
        List<Command> below = subcommands.stream().map(Command::asTool).toList();
        return new Command(name, usage, flags, action, below, Dialect.TOOL);
    }

    public boolean isGroup() {
        return !subcommands.isEmpty();
    }

    /** The flags that every command of etcdctl has. */
    public static List<Flag> globalFlags() {
        List<Flag> all = new ArrayList<>(ConnectionFlags.OF_ETCDCTL);
        all.addAll(Output.FLAGS);
        return all;
    }
}
