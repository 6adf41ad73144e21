package io.metastore.cli.tool;

import picocli.CommandLine.Option;

/** The help flag of all commands. */
public final class HelpOption {
    @Option(
            names = {"-h", "--help"},
            usageHelp = true,
            description = "Show this help.")
    private boolean asked;

    boolean isAsked() {
        return asked;
    }
}
