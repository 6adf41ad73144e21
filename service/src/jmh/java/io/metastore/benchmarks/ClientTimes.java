package io.metastore.benchmarks;

import io.metastore.client.Codec;
import io.metastore.client.KeyCache;
import io.metastore.client.MetaStore;
import io.metastore.client.Mutex;
import io.metastore.client.Session;
import io.metastore.client.grpc.ConnectionOptions;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Arrays;

/**
 * For performance.sh --features. Prints a line for each feature of the Java client: its name, a
 * tab, and its median time in ms. The arguments are an endpoint, the directory with the
 * certificates, the prefix to read, the bytes of a value, and the number of turns.
 */
final class ClientTimes {
    private final int turns;

    private ClientTimes(int turns) {
        this.turns = turns;
    }

    private interface Feature {
        void run() throws Exception;
    }

    static void main(String... arguments) throws Exception {
        Path files = Path.of(arguments[1]);
        var options =
                ConnectionOptions.of(arguments[0])
                        .withTrusted(
                                files.resolve("ca.crt"),
                                files.resolve("client.crt"),
                                files.resolve("client.key"));
        try (MetaStore store = MetaStore.connect(options);
                Session session = Session.open(store)) {
            new ClientTimes(Integer.parseInt(arguments[4]))
                    .timeAll(store, session, arguments[2], Integer.parseInt(arguments[3]));
        }
    }

    private void timeAll(MetaStore store, Session session, String prefix, int valueBytes)
            throws Exception {
        String value = "v".repeat(valueBytes);
        time("put", () -> store.put("value", value));
        time("get", () -> store.get("value"));
        time("list", () -> store.list(prefix));
        time("txn", () -> store.compareAndSet("value", 0, value));
        time("lock", () -> new Mutex(session, "lock").lock().close());
        time(
                "cache",
                () -> {
                    try (var cache = KeyCache.start(store, prefix, Codec.text())) {
                        cache.awaitReady(Duration.ofMinutes(1));
                    }
                });
    }

    private void time(String name, Feature feature) throws Exception {
        feature.run();
        long[] nanos = new long[turns];
        for (int turn = 0; turn < turns; turn++) {
            long begun = System.nanoTime();
            feature.run();
            nanos[turn] = System.nanoTime() - begun;
        }
        Arrays.sort(nanos);
        System.out.println(name + "\t" + nanos[turns / 2] / 1e6);
    }
}
