package io.metastore.cli.bench.run;

import io.metastore.cli.bench.report.Series;
import io.metastore.cli.tool.connection.Connection;
import java.time.Duration;
import java.util.List;
import java.util.SplittableRandom;
import java.util.function.IntFunction;
import java.util.function.LongSupplier;
import java.util.stream.IntStream;

/**
 * The environment of a workload.
 *
 * @param connections at least one
 * @param clients number of clients, each with one request at a time
 * @param seed seed for all random choices
 * @param answerMax timeout for requests that are not measured
 */
public record LoadContext(
        List<Connection> connections,
        int clients,
        long seed,
        Duration answerMax,
        Timer timer,
        LongSupplier nanoTime) {

    /** The connection of client n, starting with 0. */
    public Connection connection(int client) {
        return connections.get(client % connections.size());
    }

    /** The random generator of client n. */
    public SplittableRandom random(int client) {
        return new SplittableRandom(seed + 31L * (client + 1));
    }

    /** Creates the operation of each client. */
    public List<Operation> operations(IntFunction<Operation> ofClient) {
        return IntStream.range(0, clients).mapToObj(ofClient).toList();
    }

    public Series series(String name) {
        return new Series(name, nanoTime);
    }
}
