package io.metastore.cli.tool.feed;

import static org.assertj.core.api.Assertions.assertThat;

import com.google.protobuf.ByteString;
import io.metastore.Eventually;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.PutRequest;
import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.Endpoint;
import io.metastore.cli.tool.connection.Connection;
import io.metastore.cli.tool.connection.ConnectionOptions;
import io.metastore.continuous.Catalog;
import io.metastore.continuous.DirectoryShelf;
import io.metastore.continuous.Location;
import io.metastore.continuous.PointSearch;
import io.metastore.continuous.Replay;
import io.metastore.continuous.Shelf;
import io.metastore.grpc.SoloServer;
import io.metastore.text.GoDuration;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.io.UncheckedIOException;
import java.lang.reflect.Proxy;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.FutureTask;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import picocli.CommandLine;

/** An agent with a real member. */
class BackupAgentTest {
    /** Two segments fill it. */
    private static final long SPOOL_BYTES = 32 * 1024;

    private static final AgentSettings SETTINGS =
            new AgentSettings(
                    Duration.ofMillis(100), Duration.ofHours(6), Duration.ofDays(7), SPOOL_BYTES);

    @TempDir private Path directory;
    private final StringWriter log = new StringWriter();
    private final AgentStatus status =
            new AgentStatus(new Console(new PrintWriter(log), new PrintWriter(log)), SETTINGS);
    private volatile boolean away;

    @Test
    void a_full_spool_stops_growing_and_the_agent_catches_up_later() throws Exception {
        Location location = Location.create(unreliable(directory.resolve("location")), null);
        try (var server = new SoloServer()) {
            var cluster = new ConnectionOptions();
            new CommandLine(cluster)
                    .registerConverter(Endpoint.class, Endpoint::parse)
                    .registerConverter(Duration.class, GoDuration::parse)
                    .parseArgs("--endpoints=" + server.endpoint());
            Path work = Files.createDirectory(directory.resolve("work"));
            var agent = new BackupAgent(location, cluster, SETTINGS, status, work);
            var running =
                    new FutureTask<>(
                            () -> {
                                agent.run();
                                return true;
                            });
            new Thread(running).start();
            try (Connection member = cluster.connect(cluster.endpoints().get(0))) {
                Eventually.until("there is a base", status::isReady);
                away = true;
                put(member, "a");
                Eventually.until(
                        "the spool is full",
                        () -> status.spoolBytes.get() >= SPOOL_BYTES && logged("--spool-bytes"));
                put(member, "b");
                put(member, "c");
                Eventually.until("a segment fails", () -> logged("cannot store the changes: "));
                assertThat(status.spoolBytes).hasValueLessThan(2 * SPOOL_BYTES + 1);

                away = false;
                Eventually.until(
                        "the agent has caught up",
                        () -> status.metrics().contains("_restorable_revision 4\n"));
            } finally {
                agent.stop();
                running.get();
            }
        }
        assertThat(status.gaps).as("%s", log).hasValue(0);
        Catalog catalog = Catalog.read(location);
        List<String> keys = new ArrayList<>();
        new Replay(
                        catalog,
                        new PointSearch(catalog, 0).at(4),
                        directory.resolve("room"),
                        Replay.Watchers.NONE)
                .visit(ByteString.EMPTY, key -> keys.add(key.getKey().toStringUtf8()));
        assertThat(keys).containsExactly("a", "b", "c");
    }

    private boolean logged(String text) {
        return log.toString().contains(text);
    }

    private static void put(Connection member, String key) {
        var unused =
                KVGrpc.newBlockingStub(member.channel())
                        .put(PutRequest.newBuilder().setKey(ByteString.copyFromUtf8(key)).build());
    }

    private Shelf unreliable(Path place) {
        Shelf shelf = new DirectoryShelf(place);
        return (Shelf)
                Proxy.newProxyInstance(
                        getClass().getClassLoader(),
                        new Class<?>[] {Shelf.class},
                        (proxy, method, arguments) -> {
                            if (away) {
                                throw new UncheckedIOException(new IOException("away"));
                            }
                            return method.invoke(shelf, arguments);
                        });
    }
}
