package io.metastore.rest.lock;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import java.util.OptionalLong;
import java.util.concurrent.FutureTask;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("slow")
final class TakingLocksTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @BeforeAll
    static void grantLeases() throws Exception {
        REST.json("POST", "/api/v1/leases", "{\"ttl\":600,\"id\":\"a1\"}");
        REST.json("POST", "/api/v1/leases", "{\"ttl\":600,\"id\":\"a2\"}");
    }

    private static HttpResponse<String> lock(String name, String lease, String query)
            throws Exception {
        String body = "{\"name\":\"%s\",\"lease\":\"%s\"}".formatted(name, lease);
        return REST.json("POST", "/api/v1/locks" + query, body);
    }

    private static JsonNode queue(String name) throws Exception {
        return RestFixture.json(REST.get("/api/v1/locks?name=" + name)).at("/data/items/0/queue");
    }

    @ParameterizedTest
    @ValueSource(strings = {"0", "1s"})
    void a_request_whose_time_is_up_has_left_the_queue(String wait) throws Exception {
        assertThat(lock(wait, "a1", "?wait=" + wait).statusCode()).isEqualTo(200);

        HttpResponse<String> refused = lock(wait, "a2", "?wait=" + wait);

        assertThat(refused.statusCode()).isEqualTo(409);
        assertThat(refused.body()).contains("LOCK_HELD");
        assertThat(queue(wait).findValuesAsText("lease")).containsExactly("a1");
        assertThat(lock(wait, "a1", "?wait=0").statusCode()).isEqualTo(200);
    }

    @Test
    void without_a_lease_a_request_waits_no_longer_than_half_of_the_one_that_it_gets() {
        var leased = LockRequest.newBuilder().setLease(1).build();

        assertThat(LockEndpoints.waitMillis(LockRequest.getDefaultInstance(), OptionalLong.empty()))
                .isEqualTo(30_000);
        assertThat(LockEndpoints.waitMillis(leased, OptionalLong.empty()))
                .isEqualTo(Long.MAX_VALUE);
    }

    @Test
    void a_refusal_also_removes_the_key_of_an_attempt_whose_response_was_lost() throws Exception {
        lock("lost", "a1", "");
        REST.put("/kv/lost/a2?lease=a2", "");

        assertThat(lock("lost", "a2", "?wait=0").statusCode()).isEqualTo(409);

        assertThat(queue("lost").findValuesAsText("lease")).containsExactly("a1");
    }

    @Test
    void a_wait_cannot_use_up_a_lease_that_nobody_renews() throws Exception {
        var response = REST.json("POST", "/api/v1/locks?wait=58s", "{\"name\":\"short\"}");

        assertThat(response.statusCode()).isEqualTo(400);
    }

    @Test
    void the_fencing_token_is_the_place_in_the_queue_also_after_a_wait() throws Exception {
        long first = RestFixture.json(lock("long", "a1", "")).at("/data/fencingToken").asLong();
        var waiting = new FutureTask<>(() -> lock("long", "a2", "?wait=5m"));
        new Thread(waiting).start();
        while (queue("long").size() < 2) {
            assertThat(waiting.isDone()).isFalse();
        }
        long place = queue("long").at("/1/createRevision").asLong();

        REST.send("DELETE", "/api/v1/locks/long/a1", "");

        JsonNode owned = RestFixture.json(waiting.get(2, TimeUnit.MINUTES));
        assertThat(owned.at("/data/fencingToken").asLong()).isEqualTo(place).isGreaterThan(first);
        assertThat(owned.get("revision").asLong()).isGreaterThan(place);
    }
}
