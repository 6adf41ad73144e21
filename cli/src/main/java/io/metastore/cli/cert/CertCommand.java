package io.metastore.cli.cert;

import io.metastore.cli.tool.CommandGroup;
import io.metastore.cli.tool.ToolContext;
import io.metastore.cli.tool.Tools;
import java.time.Clock;
import java.util.Map;
import picocli.CommandLine;

/** The commands that issue certificates. */
public final class CertCommand {
    private CertCommand() {}

    /**
     * Creates the command with its subcommands.
     *
     * @param environment environment variables for default values of flags
     */
    public static CommandLine tree(ToolContext context, Map<String, String> environment) {
        CommandLine tree =
                CommandGroup.of(
                                context,
                                "cert",
                                "Creates certificates for the members and clients of a cluster.")
                        .addSubcommand(new CaCommand(context, Clock.systemUTC()))
                        .addSubcommand(new MemberCertCommand(context, Clock.systemUTC()))
                        .addSubcommand(new ClientCertCommand(context, Clock.systemUTC()));
        Tools.prepare(tree, environment);
        return tree;
    }
}
