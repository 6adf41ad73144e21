package io.metastore.rest.events;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.api.etcdserverpb.CompactionRequest;
import io.metastore.node.access.Caller;
import io.metastore.rest.RestFixture;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import java.util.Random;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Changes as server-sent events. */
@Tag("slow")
final class EventStreamTest {
    private static final int WRITES = 300;

    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_transaction_is_one_message() throws Exception {
        REST.put("/kv/txn/b", "old");
        try (EventReader events = EventReader.open(REST, "/api/v1/watch?prefix=txn/&prevKv=true")) {
            REST.json(
                    "POST",
                    "/api/v1/batch",
                    """
                    {"operations":[{"op":"put","key":"txn/a","value":"1"},
                                   {"op":"delete","key":"txn/b"}]}
                    """);
            EventReader.Message message = events.change();
            assertThat(message.id()).isEqualTo(message.data().get("revision").asText());
            JsonNode changes = message.data().get("events");
            assertThat(changes.findValuesAsText("type")).containsExactly("put", "delete");
            assertThat(changes.at("/0/value").asText()).isEqualTo("1");
            assertThat(changes.at("/1/prev/value").asText()).isEqualTo("old");
        }
    }

    @Test
    void a_large_deletion_has_all_previous_values() throws Exception {
        String value = "v".repeat(1_000_000);
        for (int i = 0; i < 20; i++) {
            REST.put("/kv/large/" + i, value);
        }
        try (EventReader events =
                EventReader.open(REST, "/api/v1/watch?prefix=large/&prevKv=true")) {
            REST.json(
                    "POST",
                    "/api/v1/batch",
                    "{\"operations\":[{\"op\":\"delete\",\"prefix\":\"large/\"}]}");
            List<Integer> sizes = new ArrayList<>();
            while (sizes.size() < 20) {
                for (JsonNode change : events.change().data().get("events")) {
                    sizes.add(change.at("/prev/value").asText().length());
                }
            }
            assertThat(sizes).containsOnly(value.length());
        }
    }

    @Test
    void a_client_that_is_cut_off_at_any_byte_sees_the_whole_history() throws Exception {
        Random random = new Random(7);
        long start = revision(REST.put("/kv/cut/start", ""));
        CompletableFuture<Void> writes = CompletableFuture.runAsync(EventStreamTest::write);
        List<JsonNode> seen = new ArrayList<>();
        String last = Long.toString(start);
        while (!isComplete(seen)) {
            try (EventReader events =
                    EventReader.cut(
                            REST, "/api/v1/watch?prefix=cut/", last, 1 + random.nextInt(5_000))) {
                EventReader.Message message = events.next();
                while (message != null) {
                    last = message.id();
                    message.data().path("events").forEach(seen::add);
                    message = isComplete(seen) ? null : events.next();
                }
            }
        }
        writes.get(120, TimeUnit.SECONDS);

        String path = "/api/v1/changes?prefix=cut/&values=true&from=" + (start + 1);
        JsonNode history = RestFixture.json(REST.get(path)).at("/data/items");
        assertThat(facts(seen)).hasSize(WRITES + WRITES / 5).isEqualTo(facts(history));
    }

    /** Every tenth write changes two keys at once. */
    private static void write() {
        String batch =
                """
                {"operations": [{"op": "put", "key": "cut/a", "value": "%1$d"},
                                {"op": "delete", "key": "cut/%1$d"}]}
                """;
        for (int i = 1; i <= WRITES; i++) {
            put("/kv/cut/" + i, Integer.toString(i));
            if (i % 10 == 0) {
                post("/api/v1/batch", batch.formatted(i));
            }
        }
    }

    private static boolean isComplete(List<JsonNode> seen) {
        return !seen.isEmpty()
                && seen.get(seen.size() - 1).get("type").asText().equals("delete")
                && seen.get(seen.size() - 1).get("key").asText().equals("cut/" + WRITES);
    }

    private static List<String> facts(Iterable<JsonNode> changes) {
        List<String> facts = new ArrayList<>();
        for (JsonNode change : changes) {
            facts.add(
                    change.get("type").asText()
                            + " "
                            + change.get("key").asText()
                            + " "
                            + change.path("value").asText()
                            + " "
                            + change.path("version").asText());
        }
        return facts;
    }

    private static void post(String path, String body) {
        try {
            assertThat(REST.json("POST", path, body).statusCode()).isEqualTo(200);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    private static void put(String path, String value) {
        try {
            REST.put(path, value);
        } catch (Exception e) {
            throw new IllegalStateException(e);
        }
    }

    @Test
    void a_start_that_has_been_compacted_is_refused_before_the_stream() throws Exception {
        long old = revision(REST.put("/kv/gone", "1"));
        long now = revision(REST.put("/kv/gone", "2"));
        REST.node()
                .tenant()
                .compactions()
                .compact(
                        CompactionRequest.newBuilder().setRevision(now).build(),
                        Caller.ofMember(Runnable::run))
                .toCompletableFuture()
                .join();
        HttpResponse<String> refused = REST.get("/api/v1/watch?key=gone&startRevision=" + old);
        assertThat(refused.statusCode()).isEqualTo(410);
        assertThat(RestFixture.json(refused).get("compactRevision").asLong()).isEqualTo(now);
        try (EventReader events =
                EventReader.open(REST, "/api/v1/watch?key=gone&startRevision=" + now)) {
            assertThat(events.change().data().at("/events/0/value").asText()).isEqualTo("2");
        }
    }

    @Test
    void options_can_be_in_a_body_and_leave_things_out() throws Exception {
        long start = revision(REST.put("/kv/opt/a", "secret"));
        REST.send("DELETE", "/kv/opt/a", "");
        String body = "{\"start\":\"opt/\",\"end\":\"opt0\",\"startRevision\":%d,\"values\":false}";
        try (EventReader events =
                EventReader.open(
                        REST,
                        "/api/v1/watch",
                        request ->
                                request.header("Content-Type", "application/json")
                                        .POST(BodyPublishers.ofString(body.formatted(start))))) {
            JsonNode put = events.change().data().at("/events/0");
            assertThat(put.get("type").asText()).isEqualTo("put");
            assertThat(put.has("value")).isFalse();
            assertThat(events.change().data().at("/events/0/type").asText()).isEqualTo("delete");
        }
        String deletes = "/api/v1/watch?key=opt/a&filter=delete&startRevision=" + start;
        try (EventReader events = EventReader.open(REST, deletes)) {
            assertThat(events.change().data().at("/events/0/type").asText()).isEqualTo("delete");
        }
    }

    @Test
    void a_client_far_behind_gets_everything() throws Exception {
        long start = revision(REST.put("/kv/behind/start", ""));
        String value = "x".repeat(50_000);
        for (int i = 0; i < 60; i++) {
            REST.put("/kv/behind/" + i, value);
        }
        String path = "/api/v1/watch?prefix=behind/&startRevision=" + (start + 1);
        try (EventReader events = EventReader.open(REST, path)) {
            for (int i = 0; i < 60; i++) {
                assertThat(events.change().data().at("/events/0/key").asText())
                        .isEqualTo("behind/" + i);
            }
        }
        String head =
                REST.raw("HEAD " + path + " HTTP/1.1\r\nHost: localhost\r\nConnection: close");
        assertThat(head).startsWith("HTTP/1.1 200 ").contains("text/event-stream");
    }

    @Test
    void large_values_pass() throws Exception {
        String value = "\n".repeat(1_400_000);
        try (EventReader events = EventReader.open(REST, "/api/v1/watch?prefix=large")) {
            REST.put("/kv/large1", value);
            REST.put("/kv/large2", "small");
            assertThat(events.change().data().at("/events/0/value").asText()).isEqualTo(value);
            assertThat(events.change().data().at("/events/0/key").asText()).isEqualTo("large2");
        }
    }

    @Test
    void a_client_that_leaves_leaves_nothing_behind() throws Exception {
        // The server learns by and by that the clients of other tests have left.
        awaitWatchers(0);
        EventReader events = EventReader.open(REST, "/api/v1/watch?key=left");
        awaitWatchers(1);
        events.close();
        awaitWatchers(0);
    }

    /** The time limit of the test ends the wait. */
    private static void awaitWatchers(long count) throws Exception {
        while (REST.node().tenant().watches().stats().watchers() != count) {
            REST.put("/kv/left", "x");
        }
    }

    @Test
    void a_read_waits_for_a_change() throws Exception {
        long seen = revision(REST.put("/kv/wait", "1"));
        var waiting =
                REST.http()
                        .client()
                        .sendAsync(
                                REST.http().request("/kv/wait?wait=100s&after=" + seen).build(),
                                HttpResponse.BodyHandlers.ofString());
        REST.put("/kv/unrelated", "x");
        REST.put("/kv/wait", "2");
        assertThat(waiting.get(120, TimeUnit.SECONDS).body()).isEqualTo("2");
        assertThat(REST.get("/kv/wait?after=" + seen).body()).isEqualTo("2");
        assertThat(REST.get("/kv/wait?after=1000000").statusCode()).isEqualTo(304);
        assertThat(REST.get("/kv/never?after=1000000").statusCode()).isEqualTo(304);
    }

    private static long revision(HttpResponse<?> response) {
        return Long.parseLong(response.headers().firstValue("Metastore-Revision").orElseThrow());
    }
}
