package io.metastore.cli.bench;

import io.metastore.cli.bench.load.Keys;
import io.metastore.cli.bench.load.Values;
import io.metastore.cli.bench.run.OptionChecks;
import io.metastore.cli.tool.ToolUsageException;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for the keys and values of a load. */
final class ValueOptions {
    private static final int KEY_BYTES_MAX = 4096;

    @Mixin private PrefixOption prefix = new PrefixOption();

    @Option(
            names = "--key-size",
            paramLabel = "<bytes>",
            defaultValue = "16",
            description = "Size of each key, not counting the prefix (${DEFAULT-VALUE}).")
    private int keySize;

    @Option(
            names = "--value-size",
            paramLabel = "<bytes>",
            defaultValue = "256",
            description =
                    "Size of each value; values are random and incompressible (${DEFAULT-VALUE}).")
    private int valueSize;

    /** Creates the given number of keys. */
    Keys keys(String option, long count) {
        OptionChecks.atLeast(option, count, 1);
        if (!Keys.fits(keySize, count)) {
            throw new ToolUsageException(
                    "--key-size must be at least %d for the number of keys in %s, not %d"
                            .formatted(Keys.digits(count), option, keySize));
        }
        OptionChecks.atMost("--key-size", keySize, KEY_BYTES_MAX, "longer keys are not supported");
        return new Keys(prefix.text(), keySize, count);
    }

    /**
     * Creates the values.
     *
     * @param least minimum size for the command
     */
    Values values(int least, long seed) {
        return new Values(OptionChecks.atLeast("--value-size", valueSize, least), seed);
    }
}
