package io.metastore.cli.bench;

import io.metastore.cli.bench.load.KeyOrder;
import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.run.OptionChecks;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the keys of a load. */
final class KeyOptions {
    @Mixin private ValueOptions values = new ValueOptions();

    @Option(
            names = "--key-space",
            paramLabel = "<n>",
            defaultValue = "10000",
            description = "Number of different keys (${DEFAULT-VALUE}).")
    private long keySpace;

    @Option(names = "--sequential", description = "Use keys in order instead of at random.")
    private boolean sequential;

    Keys keys() {
        return values.keys("--key-space", keySpace);
    }

    /** The order of single keys. */
    KeyOrder order() {
        return new KeyOrder(keySpace, sequential);
    }

    /**
     * The order of groups of adjacent keys.
     *
     * @param option name of the option with the size of a group
     * @param neighbours size of a group
     */
    KeyOrder order(String option, int neighbours) {
        OptionChecks.atMost(
                option, neighbours, keySpace, "that is the number of keys (--key-space)");
        return new KeyOrder(keySpace - neighbours + 1, sequential);
    }

    Values values(long seed) {
        return values.values(0, seed);
    }
}
