package io.metastore.cli.bench.run;

import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.ProgressOption;
import io.metastore.cli.tool.ToolUsageException;
import io.metastore.cli.tool.connection.ConnectionOptions;
import java.time.Duration;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Mixin;
import picocli.CommandLine.Option;

/** Options for all kinds of load. */
public final class LoadOptions {
    private static final int CLIENTS_MAX = 100_000;
    private static final long TOTAL = 10_000;

    @Mixin private ConnectionOptions connection = new ConnectionOptions();
    @Mixin private OutputOptions output = new OutputOptions();

    @Option(
            names = "--clients",
            paramLabel = "<n>",
            description =
                    "Number of clients; each sends one request at a time (one per"
                            + " connection).")
    private @Nullable Integer clients;

    @Option(
            names = "--connections",
            paramLabel = "<n>",
            description =
                    "Number of connections that the clients share, spread over the"
                            + " members (one per member).")
    private @Nullable Integer connections;

    @Option(
            names = "--target",
            paramLabel = "<members>",
            description =
                    "Members to load: leader, followers or all. Their addresses come"
                            + " from the first endpoint (default: exactly the given endpoints).")
    private @Nullable Target target;

    @Option(
            names = "--rate",
            paramLabel = "<n>",
            description =
                    "Total requests per second; 0 means as fast as possible (0;"
                            + " watch-latency: 100). With a rate, latency is measured from the"
                            + " time a request was due, not from the time it was sent, so that"
                            + " queueing behind slow requests is included. This avoids"
                            + " coordinated omission.")
    private @Nullable Double rate;

    @Option(
            names = "--total",
            paramLabel = "<n>",
            description = "Stop after this many requests (10000 unless --duration is given).")
    private @Nullable Long total;

    @Option(
            names = "--duration",
            paramLabel = "<duration>",
            description = "Stop after this time, such as 30s or 5m.")
    private @Nullable Duration duration;

    @Option(
            names = "--warm-up",
            paramLabel = "<duration>",
            defaultValue = "0s",
            description = "Run the same load for this time before measuring (0s).")
    private Duration warmUp = Duration.ZERO;

    @Option(
            names = "--seed",
            paramLabel = "<n>",
            defaultValue = "1",
            description = "Seed for random keys and values (${DEFAULT-VALUE}).")
    private long seed;

    @Mixin private ProgressOption progress = new ProgressOption();

    private final double defaultRate;

    public LoadOptions() {
        this(0);
    }

    /** Creates options with a default rate. */
    public LoadOptions(double defaultRate) {
        this.defaultRate = defaultRate;
    }

    ConnectionOptions connection() {
        return connection;
    }

    OutputOptions.Form form() {
        return output.form();
    }

    @Nullable Target target() {
        return target;
    }

    public ProgressOption progress() {
        return progress;
    }

    public long seed() {
        return seed;
    }

    /** The number of connections, at most one per client. */
    int connections(int members) {
        int wanted = connections == null ? members : connections;
        OptionChecks.atLeast("--connections", wanted, 1);
        return clients == null ? wanted : Math.min(wanted, clients);
    }

    int clients(int members) {
        int wanted = clients == null ? connections(members) : clients;
        OptionChecks.atLeast("--clients", wanted, 1);
        return OptionChecks.atMost("--clients", wanted, CLIENTS_MAX, "use several processes");
    }

    double rate() {
        double wanted = rate == null ? defaultRate : rate;
        if (!(wanted >= 0) || Double.isInfinite(wanted)) {
            throw new ToolUsageException("--rate must be 0 or more, not " + wanted);
        }
        return wanted;
    }

    LoadLimit limit() {
        OptionChecks.atLeast("--total", total == null ? 1 : total, 1);
        if (duration == null) {
            return LoadLimit.of(total == null ? TOTAL : total);
        }
        if (duration.isZero() || duration.isNegative()) {
            throw new ToolUsageException("--duration must be greater than 0");
        }
        LoadLimit time = LoadLimit.of(duration);
        return total == null ? time : new LoadLimit(total, time.durationNanos());
    }

    Duration warmUp() {
        if (warmUp.isNegative()) {
            throw new ToolUsageException("--warm-up must not be negative");
        }
        return warmUp;
    }

    /** Validates the options before connecting to the cluster. */
    void check() {
        connections(1);
        clients(1);
        rate();
        limit();
        warmUp();
    }
}
