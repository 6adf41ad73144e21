package io.metastore.cli.bench;

import picocli.CommandLine.Option;

/** The prefix of all keys. */
final class PrefixOption {
    @Option(
            names = "--prefix",
            paramLabel = "<text>",
            defaultValue = "bench/",
            description = "Prefix of all keys; other keys are not touched (${DEFAULT-VALUE}).")
    private String text = "";

    String text() {
        return text;
    }
}
