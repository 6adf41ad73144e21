package io.metastore.rest.lease;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The life of a lease over HTTP. */
final class LeaseEndpointsTest {
    private static final String LEASES = "/api/v1/leases";

    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_lease_is_granted_renewed_and_revoked_with_its_keys() throws Exception {
        var granted = REST.json("POST", LEASES, "{\"ttl\":600}");
        assertThat(granted.statusCode()).isEqualTo(201);
        String id = RestFixture.json(granted).at("/data/id").asText();
        REST.put("/kv/leased?lease=" + id, "x");

        JsonNode lease = RestFixture.json(REST.get(LEASES + "/" + id + "?keys=true")).get("data");
        assertThat(lease.get("grantedTtl").asInt()).isEqualTo(600);
        assertThat(lease.get("keys").findValuesAsText("key")).containsExactly("leased");
        var renewed = REST.send("POST", LEASES + "/" + id + "/keepalive", "");
        assertThat(RestFixture.json(renewed).at("/data/ttl").asInt()).isEqualTo(600);

        assertThat(REST.send("DELETE", LEASES + "/" + id, "").statusCode()).isEqualTo(200);

        assertThat(REST.get("/kv/leased").statusCode()).isEqualTo(404);
        assertThat(REST.get(LEASES + "/" + id).statusCode()).isEqualTo(404);
        assertThat(REST.send("DELETE", LEASES + "/" + id, "").statusCode()).isEqualTo(404);
        assertThat(REST.send("POST", LEASES + "/" + id + "/keepalive", "").statusCode())
                .isEqualTo(404);
    }

    @Test
    void leases_are_listed_by_pages_with_their_keys() throws Exception {
        for (String id : List.of("a1", "a2", "ffffffffffffffff")) {
            REST.json("POST", LEASES, "{\"ttl\":600,\"id\":\"" + id + "\"}");
            REST.put("/kv/listed/" + id + "?lease=" + id, "x");
        }
        Map<String, String> keys = new TreeMap<>();
        String next = "";
        do {
            JsonNode page = page("?keys=true&limit=1" + next);
            for (JsonNode lease : page.get("items")) {
                keys.put(lease.get("id").asText(), lease.at("/keys/0/key").asText());
                assertThat(lease.get("ttl").asInt()).isBetween(1, 600);
                assertThat(lease.get("moreKeys").asBoolean()).isFalse();
            }
            next = page.has("continue") ? "&continue=" + page.get("continue").asText() : "";
        } while (!next.isEmpty());

        assertThat(keys)
                .containsEntry("a1", "listed/a1")
                .containsEntry("a2", "listed/a2")
                .containsEntry("ffffffffffffffff", "listed/ffffffffffffffff");
        assertThat(page("").at("/items/0").has("keys")).isFalse();
    }

    private static JsonNode page(String query) throws Exception {
        return RestFixture.json(REST.get(LEASES + query)).get("data");
    }

    @Test
    void a_repeated_request_gets_the_same_lease() throws Exception {
        String body = "{\"ttl\":600}";
        var first = grant(body, "one");
        var again = grant(body, "one");

        assertThat(id(again)).isEqualTo(id(first));
        assertThat(first.headers().firstValue("Idempotency-Replayed")).isEmpty();
        assertThat(again.headers().firstValue("Idempotency-Replayed")).contains("true");
        assertThat(id(grant(body, "two"))).isNotEqualTo(id(first));
    }

    @Test
    void the_name_of_a_request_does_not_serve_another_one() throws Exception {
        grant("{\"ttl\":600}", "named");

        var other = grant("{\"ttl\":60}", "named");

        assertThat(other.statusCode()).isEqualTo(422);
        assertThat(RestFixture.json(other).get("code").asText())
                .isEqualTo("IDEMPOTENCY_KEY_REUSED");
    }

    @Test
    @Tag("real-time")
    void a_repeated_request_for_less_than_the_shortest_time_gets_the_same_lease() throws Exception {
        var first = grant("{\"ttl\":-1}", "short");

        assertThat(id(grant("{\"ttl\":-1}", "short"))).isEqualTo(id(first));
    }

    private static HttpResponse<String> grant(String body, String name) throws Exception {
        return REST.send(
                "POST", LEASES, body, "Content-Type", "application/json", "Idempotency-Key", name);
    }

    private static String id(HttpResponse<String> granted) throws Exception {
        return RestFixture.json(granted).at("/data/id").asText();
    }

    @Test
    void an_id_is_taken_only_once() throws Exception {
        String body = "{\"ttl\":600,\"id\":\"8000000000000001\"}";
        assertThat(REST.json("POST", LEASES, body).statusCode()).isEqualTo(201);
        assertThat(REST.json("POST", LEASES, body).statusCode()).isEqualTo(409);
        assertThat(REST.json("POST", LEASES, "{}").statusCode()).isEqualTo(400);
        assertThat(REST.get(LEASES + "/xyz").statusCode()).isEqualTo(400);
    }
}
