package io.metastore.rest.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.http.HttpFixture;
import io.metastore.node.Node;
import io.metastore.node.SoloMember;
import io.metastore.rest.RestFixture;
import io.metastore.rest.routing.Route;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.function.Predicate;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Limits of event streams, and how they end. */
final class EventEndsTest {
    private static final String WATCH = "/api/v1/watch?key=quiet";

    /** Values of a mebibyte, far more than the buffers between a member and its client hold. */
    private static final int LARGE_VALUES = 30;

    @RegisterExtension static final RestFixture REST = new RestFixture();

    /** Serves the events of a member with other limits. */
    private static HttpFixture serve(Node node, EventLimits limits) throws Exception {
        var events = new EventEndpoints(node.tenant().watches(), limits);
        return RestFixture.serve(node, Route.get("/api/v1/watch", events::get, "key"));
    }

    private static Stream<String> lines(HttpFixture http) throws Exception {
        return http.client().send(http.request(WATCH).build(), BodyHandlers.ofLines()).body();
    }

    private static void skipTo(Iterator<String> lines, Predicate<String> wanted) {
        String line = lines.next();
        while (!wanted.test(line)) {
            line = lines.next();
        }
    }

    @Test
    void a_quiet_client_learns_how_far_the_store_is() throws Exception {
        try (HttpFixture http = serve(REST.node(), new EventLimits(() -> 10, 10, 2));
                Stream<String> lines = lines(http)) {
            Iterator<String> next = lines.iterator();
            skipTo(next, line -> line.startsWith("id: "));

            long revision = revision(REST.put("/kv/other", "x"));

            skipTo(next, ":"::equals);
            skipTo(
                    next,
                    line ->
                            line.startsWith("id: ")
                                    && Long.parseLong(line.substring(4)) >= revision);
            assertThat(next.next()).isEqualTo("event: progress");
        }
    }

    @Test
    void more_clients_than_the_limit_are_refused() throws Exception {
        try (HttpFixture http = serve(REST.node(), new EventLimits(() -> 1, 10_000, 6));
                Stream<String> first = lines(http)) {
            assertThat(first.iterator().next()).startsWith("retry: ");

            HttpResponse<String> refused = http.get(WATCH);

            assertThat(refused.statusCode()).isEqualTo(429);
            assertThat(refused.headers().firstValue("Retry-After")).contains("1");
        }
    }

    @Test
    void an_event_source_is_told_to_come_back_unless_that_cannot_help() throws Exception {
        try (HttpFixture http = serve(REST.node(), new EventLimits(() -> 0, 10_000, 6))) {
            HttpResponse<String> later = http.send(asEventSource(http, "7"));

            assertThat(later.statusCode()).isEqualTo(200);
            assertThat(later.headers().firstValue("Content-Type")).contains("text/event-stream");
            assertThat(later.body())
                    .matches(
                            "retry: \\d{4}\nid: 7\nevent: rejected\ndata: \\{.*TOO_MANY_REQUESTS.*}\n\n");
            assertThat(http.send(asEventSource(http, "no revision")).statusCode()).isEqualTo(400);
        }
    }

    private static HttpRequest asEventSource(HttpFixture http, String lastId) {
        return http.request(WATCH)
                .headers("Accept", "text/event-stream", "Last-Event-ID", lastId)
                .build();
    }

    @Test
    void clients_of_a_member_that_stops_come_back_at_different_times() throws Exception {
        try (SoloMember member = new SoloMember();
                HttpFixture http = serve(member.node(), EventLimits.of(() -> 1));
                Stream<String> lines = lines(http)) {
            member.node().tenant().watches().close();

            List<String> pauses = lines.filter(line -> line.startsWith("retry: ")).toList();

            assertThat(pauses).hasSize(2);
            assertThat(Integer.parseInt(pauses.get(1).substring(7))).isBetween(1_000, 5_000);
        }
    }

    @Test
    @Tag("slow")
    void a_client_that_compaction_has_overtaken_is_told() throws Exception {
        try (Socket client = new Socket()) {
            client.setReceiveBufferSize(4096);
            client.connect(
                    new InetSocketAddress(InetAddress.getLoopbackAddress(), REST.http().port()));
            String request =
                    String.join(
                            "\r\n",
                            "GET /api/v1/watch?prefix=slow HTTP/1.1",
                            "Host: localhost",
                            "Connection: close",
                            "",
                            "");
            client.getOutputStream().write(request.getBytes(StandardCharsets.US_ASCII));
            // The answer begins when the watcher is there. Nothing more is read for now.
            assertThat(client.getInputStream().read()).isEqualTo('H');
            String value = "x".repeat(1 << 20);
            for (int i = 0; i < LARGE_VALUES; i++) {
                REST.put("/kv/slow" + i, value);
            }
            long now = revision(REST.put("/kv/slow", "end"));
            String body = "{\"revision\":" + now + "}";
            assertThat(REST.json("POST", "/api/v1/compaction", body).statusCode()).isEqualTo(200);

            byte[] rest = client.getInputStream().readAllBytes();

            assertThat(new String(rest, StandardCharsets.US_ASCII))
                    .contains("event: compacted\ndata: {\"compactRevision\":" + now + "}\n\n");
        }
    }

    private static long revision(HttpResponse<?> response) {
        return Long.parseLong(response.headers().firstValue("Metastore-Revision").orElseThrow());
    }
}
