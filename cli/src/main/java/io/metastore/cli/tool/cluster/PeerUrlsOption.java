package io.metastore.cli.tool.cluster;

import java.util.List;
import picocli.CommandLine.Option;

/** The peer URLs of a member. */
final class PeerUrlsOption {
    @Option(
            names = "--peer-urls",
            split = ",",
            required = true,
            paramLabel = "<url>",
            description = "URLs at which other members reach this member, separated by commas.")
    private List<String> urls = List.of();

    List<String> urls() {
        return urls;
    }
}
