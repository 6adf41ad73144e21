package io.metastore.connection;

import io.grpc.stub.StreamObserver;
import io.metastore.Eventually;
import io.metastore.api.etcdserverpb.KVGrpc;
import io.metastore.api.etcdserverpb.WatchGrpc;
import io.metastore.api.etcdserverpb.WatchRequest;
import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.grpc.IgnoredRequests;
import io.metastore.http.HttpFixture;
import io.metastore.http.gateway.GatewayHandler;
import io.metastore.http.gateway.GatewayLimits;
import io.metastore.http.gateway.GatewayMethods;
import io.metastore.message.MessageWork;
import io.metastore.node.kv.AmpleMemory;
import io.metastore.node.limits.MessageMemory;
import io.vertx.ext.web.Router;
import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** How long the body of a request to the JSON gateway counts. */
final class BodyMemoryTest {
    private static final class Watches extends WatchGrpc.WatchImplBase {
        @Override
        public StreamObserver<WatchRequest> watch(StreamObserver<WatchResponse> responses) {
            return new IgnoredRequests<>();
        }
    }

    private final MessageMemory memory = new MessageMemory(100_000, 7_000, 3_000, System::nanoTime);

    private HttpFixture http;

    @BeforeEach
    void start() throws Exception {
        http = new HttpFixture(this::mount);
    }

    @AfterEach
    void stop() {
        http.close();
    }

    private void mount(Router router) {
        PreparedConnections.on(router, memory);
        var methods =
                new GatewayMethods(
                        List.of(
                                new Watches().bindService(),
                                new KVGrpc.KVImplBase() {}.bindService()));
        var work = new MessageWork(AmpleMemory::open);
        var limits = new GatewayLimits(1_000);
        router.route("/v3/*").handler(new GatewayHandler(methods, limits, AmpleMemory::open, work));
    }

    @Test
    void a_stream_does_not_count_while_its_messages_have_been_read() throws Exception {
        try (Socket client = post("/v3/watch")) {
            send(client, "{\"create_");
            awaitUsed(2 * 9);

            send(client, "request\":{}}");
            awaitUsed(0);
        }
    }

    @Test
    void a_single_request_counts_until_its_body_ends() throws Exception {
        try (Socket client = post("/v3/kv/put")) {
            send(client, "{\"key\":");
            awaitUsed(2 * 7);

            send(client, "\"YQ==\"}");
            awaitUsed(2 * 14);
        }
        awaitUsed(0);
    }

    /** Only counts what arrives after the head of the first request. */
    private Socket post(String path) throws Exception {
        var client = new Socket(InetAddress.getLoopbackAddress(), http.port());
        write(client, "GET /v3/none HTTP/1.1\r\nHost: h\r\n\r\n");
        client.getInputStream().read();
        write(
                client,
                "POST " + path + " HTTP/1.1\r\nHost: h\r\nTransfer-Encoding: chunked\r\n\r\n");
        return client;
    }

    private static void send(Socket client, String piece) throws IOException {
        write(client, Integer.toHexString(piece.length()) + "\r\n" + piece + "\r\n");
    }

    private static void write(Socket client, String text) throws IOException {
        client.getOutputStream().write(text.getBytes(StandardCharsets.UTF_8));
    }

    private void awaitUsed(long bytes) {
        Eventually.until(bytes + " bytes are in use", () -> memory.usedBytes() == bytes);
    }
}
