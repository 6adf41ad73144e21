package io.metastore.cli;

import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.ToolFailure;
import io.metastore.level.Level;
import java.util.concurrent.Callable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;

/** Prints the versions of MetaStore and of the corresponding etcd release. */
@Command(name = "version", description = "Prints the versions of MetaStore and of its API.%n")
final class VersionCommand implements Callable<Integer> {
    private final Console console;

    @Option(
            names = "--require-level",
            paramLabel = "LEVEL",
            description = "Fail if this program cannot run in a cluster of this level.")
    private int requiredLevel;

    VersionCommand(Console console) {
        this.console = console;
    }

    @Override
    public Integer call() {
        if (requiredLevel > Level.HIGHEST.number()) {
            throw new ToolFailure(
                    "this program cannot run at level %d; its highest level is %d (since release %s)"
                            .formatted(
                                    requiredLevel,
                                    Level.HIGHEST.number(),
                                    Level.HIGHEST.release()));
        }
        console.print(Version.text());
        return ExitCode.OK;
    }
}
