package io.metastore.rest.cluster;

import static io.metastore.rest.RestFixture.json;
import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.log.LogLine;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

@Tag("slow")
final class TopResourceTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    private static final int ROUNDS_MIN = 3;

    @Test
    @Tag("real-time")
    void writes_lists_and_events_over_http_are_counted_for_their_client() throws Exception {
        JsonNode top;
        var watch = REST.http().request("/api/v1/watch?prefix=top/").build();
        try (var _ = REST.http().client().send(watch, BodyHandlers.ofInputStream()).body()) {
            top = measureWhileBusy(1);
        }

        assertThat(top.at("/members/0/state").asText()).isEqualTo("counted");
        assertThat(top.at("/clients/0/address").asText()).isEqualTo("127.0.0.1");
        assertThat(top.at("/connections/0/api").asText()).isEqualTo("rest");
        assertThat(top.at("/prefixes/0/prefix").asText()).isEqualTo("top/");
        assertThat(top.at("/keys/0/key64").asText()).isEqualTo("dG9wL/8=");
        assertThat(top.at("/keys/0/load/writes").asDouble()).isPositive();
        assertThat(top.at("/keys/0/load/events").asDouble()).isPositive();
        assertThat(top.at("/keys/1/key").asText()).isEqualTo("top/");
        assertThat(top.at("/keys/1/range").asBoolean()).isTrue();
        assertThat(top.at("/keys/1/load/bytes").asDouble()).isPositive();
    }

    /** Measures again if the interval had no room for a few rounds, whatever it has counted. */
    private static JsonNode measureWhileBusy(int seconds) throws Exception {
        var request =
                REST.http().request("/api/v1/top?sort=writes&interval=" + seconds + "s").build();
        long longestMillis = 0;
        long before = System.nanoTime();
        var answer = REST.http().client().sendAsync(request, BodyHandlers.ofString());
        do {
            REST.put("/kv/top/%FF", "value");
            REST.get("/kv?prefix=top/");
            long now = System.nanoTime();
            longestMillis = Math.max(longestMillis, (now - before) / 1_000_000);
            before = now;
        } while (!answer.isDone());
        assertThat(answer.join().statusCode()).as(answer.join().body()).isEqualTo(200);
        if (longestMillis * (ROUNDS_MIN + 1) > 1000L * seconds) {
            System.out.printf("repeating, because a write and a list took %d ms%n", longestMillis);
            return measureWhileBusy(2 * seconds);
        }
        return json(answer.join()).get("data");
    }

    @Test
    void the_space_has_live_data_and_history() throws Exception {
        REST.put("/kv/space/a/1", "1");
        REST.put("/kv/space/a/1", "123");

        JsonNode space;
        do {
            space = json(REST.get("/api/v1/top/space?prefix=space/")).get("data");
        } while (!space.get("complete").asBoolean());

        assertThat(space.get("prefixes"))
                .hasToString(
                        "[{\"prefix\":\"space/a/\",\"space\":{\"keys\":1,\"liveBytes\":12,"
                                + "\"versions\":1,\"historyBytes\":10}}]");
    }

    @Test
    void the_space_says_when_there_are_more_prefixes_than_the_limit() throws Exception {
        REST.put("/kv/cut/a/1", "1");
        REST.put("/kv/cut/b/1", "1");

        for (int limit : List.of(1, 2)) {
            JsonNode space;
            do {
                space = json(REST.get("/api/v1/top/space?prefix=cut/&limit=" + limit)).get("data");
            } while (!space.get("complete").asBoolean());

            assertThat(space.get("cut").asBoolean()).isEqualTo(limit == 1);
        }
    }

    @Test
    void a_wrong_parameter_is_named() throws Exception {
        for (String query : List.of("interval=0", "interval=2m", "limit=101", "sort=size")) {
            HttpResponse<String> response = REST.get("/api/v1/top?" + query);

            assertThat(response.statusCode()).isEqualTo(400);
            assertThat(response.body()).contains(query.substring(0, query.indexOf('=')));
        }
    }

    @Test
    void only_root_may_ask() throws Exception {
        for (String user : List.of("root", "alice")) {
            String body = "{\"name\":\"%s\",\"password\":\"secret\"}".formatted(user);
            assertThat(REST.json("POST", "/api/v1/users", body).statusCode()).isEqualTo(201);
        }
        REST.json("POST", "/api/v1/users/root/roles", "{\"role\":\"root\"}");
        REST.json("PUT", "/api/v1/authentication", "{\"enabled\":true}");
        try {
            for (String path :
                    List.of("/api/v1/top", "/api/v1/top/space", "/api/v1/recent/backups")) {
                assertThat(REST.get(path).statusCode()).isEqualTo(401);
                assertThat(REST.get(path, "Authorization", basic("alice")).statusCode())
                        .isEqualTo(403);
            }
            assertThat(REST.get("/api/v1/top/space", "Authorization", basic("root")).statusCode())
                    .isEqualTo(200);
            REST.node()
                    .membership()
                    .timeline()
                    .keep(
                            LogLine.info("the tenant acme was added")
                                    .fact("tenant", "acme")
                                    .event("tenant-added"));
            String events = "/api/v1/recent/events";
            assertThat(REST.get(events, "Authorization", basic("root")).body())
                    .contains("the tenant acme was added");
            assertThat(REST.get(events, "Authorization", basic("alice")).body())
                    .contains("a tenant was added")
                    .doesNotContain("acme");
        } finally {
            REST.send(
                    "PUT",
                    "/api/v1/authentication",
                    "{\"enabled\":false}",
                    "Content-Type",
                    "application/json",
                    "Authorization",
                    basic("root"));
        }
    }

    private static String basic(String user) {
        byte[] credentials = (user + ":secret").getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(credentials);
    }
}
