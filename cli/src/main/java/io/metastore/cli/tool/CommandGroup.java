package io.metastore.cli.tool;

import java.util.concurrent.Callable;
import picocli.CommandLine;
import picocli.CommandLine.Command;
import picocli.CommandLine.Model.CommandSpec;
import picocli.CommandLine.Spec;

/** A command that only groups subcommands. Prints their help. */
@Command(synopsisSubcommandLabel = "COMMAND")
public final class CommandGroup implements Callable<Integer> {
    private final ToolContext context;

    @Spec private CommandSpec spec = CommandSpec.create();

    private CommandGroup(ToolContext context) {
        this.context = context;
    }

    /**
     * Creates the command without subcommands.
     *
     * @param description description for the help
     */
    public static CommandLine of(ToolContext context, String name, String... description) {
        CommandLine command = new CommandLine(new CommandGroup(context));
        command.getCommandSpec().name(name).usageMessage().description(description);
        return command;
    }

    /** Adds static methods of a class as subcommands, in this order. */
    public static CommandLine withMethods(CommandLine group, Class<?> type, String... names) {
        for (String name : names) {
            group.addSubcommand(CommandLine.getCommandMethods(type, name).get(0));
        }
        return group;
    }

    public ToolContext context() {
        return context;
    }

    @Override
    public Integer call() {
        spec.commandLine().usage(context.console().out());
        return ExitCode.USAGE;
    }
}
