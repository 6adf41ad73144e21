package io.metastore.cli.command;

import io.metastore.cli.flags.Flag;
import io.metastore.cli.output.Output;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;

/**
 * A command, or a group of commands.
 *
 * @param flags the flags of this command only
 * @param action what it does; nothing for a group
 * @param subcommands the commands of a group
 */
public record Command(
        String name, Usage usage, List<Flag> flags, Action action, List<Command> subcommands) {
    /**
     * What the help shows.
     *
     * @param arguments the words after the name, such as {@code <key> [range_end]}
     * @param summary one sentence
     * @param details lines that only the help of this command has; may be empty
     * @param examples complete command lines without the name of the program; may be empty
     */
    public record Usage(String arguments, String summary, String details, List<String> examples) {}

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
                name, new Usage(arguments, summary, "", List.of()), List.of(), action, List.of());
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
                Arrays.asList(subcommands));
    }

    public Command with(Flag... more) {
        return new Command(name, usage, Arrays.asList(more), action, subcommands);
    }

    /** The same command with examples for its help. */
    public Command examples(String... lines) {
        var shown =
                new Usage(
                        usage.arguments(), usage.summary(), usage.details(), Arrays.asList(lines));
        return new Command(name, shown, flags, action, subcommands);
    }

    /** The same command with more than the summary in its help. */
    public Command explained(String details) {
        var shown = new Usage(usage.arguments(), usage.summary(), details, usage.examples());
        return new Command(name, shown, flags, action, subcommands);
    }

    public boolean isGroup() {
        return !subcommands.isEmpty();
    }

    /** The flags that every command has. */
    public static List<Flag> globalFlags() {
        List<Flag> all = new ArrayList<>(ConnectionFlags.ALL);
        all.addAll(Output.FLAGS);
        return all;
    }
}
