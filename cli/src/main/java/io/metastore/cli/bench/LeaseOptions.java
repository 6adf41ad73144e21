package io.metastore.cli.bench;

import io.metastore.cli.bench.run.OptionChecks;
import picocli.CommandLine.Option;

/** Options for the clients' leases. */
final class LeaseOptions {
    @Option(
            names = "--ttl",
            paramLabel = "<seconds>",
            defaultValue = "60",
            description = "Time to live of the clients' leases (${DEFAULT-VALUE}).")
    private long timeToLiveSeconds;

    long timeToLiveSeconds() {
        return OptionChecks.atLeast("--ttl", timeToLiveSeconds, 1);
    }
}
