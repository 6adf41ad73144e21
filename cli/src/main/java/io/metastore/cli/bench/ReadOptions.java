package io.metastore.cli.bench;

import io.metastore.cli.bench.load.RangeLoad;
import picocli.CommandLine.Option;

/** Options for reads. */
final class ReadOptions {
    @Option(
            names = "--serializable",
            description =
                    "Use serializable reads, which may return stale data (default:"
                            + " linearizable).")
    private boolean serializable;

    /**
     * Returns the parameters of the reads.
     *
     * @param keysEach number of keys in each request
     * @param limit maximum number of returned keys; 0 for no limit
     */
    RangeLoad.Reading reading(long keysEach, long limit) {
        return new RangeLoad.Reading(keysEach, limit, serializable);
    }
}
