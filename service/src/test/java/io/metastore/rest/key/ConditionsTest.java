package io.metastore.rest.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.api.etcdserverpb.LeaseLeasesRequest;
import io.metastore.node.access.Caller;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Writes that depend on the present state, and what becomes of leases. */
@Tag("slow")
final class ConditionsTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_key_is_created_only_once() throws Exception {
        assertThat(REST.put("/kv/once", "1", "If-None-Match", "*").statusCode()).isEqualTo(201);
        HttpResponse<String> second = REST.put("/kv/once", "2", "If-None-Match", "*");
        assertThat(second.statusCode()).isEqualTo(412);
        assertThat(REST.get("/kv/once").body()).isEqualTo("1");
    }

    @Test
    void only_the_writer_who_saw_the_last_version_wins() throws Exception {
        String seen = tag(REST.put("/kv/race", "0"));
        assertThat(REST.put("/kv/race", "1", "If-Match", seen).statusCode()).isEqualTo(200);

        HttpResponse<String> late = REST.put("/kv/race", "2", "If-Match", seen);

        assertThat(late.statusCode()).isEqualTo(412);
        JsonNode problem = RestFixture.json(late);
        assertThat(problem.get("code").asText()).isEqualTo("REVISION_MISMATCH");
        assertThat(problem.get("outcome").asText()).isEqualTo("not-applied");
        long current = problem.get("current").get("modRevision").asLong();
        assertThat(tag(late)).isEqualTo("\"" + current + "\"");
        assertThat(REST.put("/kv/race", "2", "If-Match", tag(late)).statusCode()).isEqualTo(200);
    }

    @Test
    void a_stale_writer_loses_against_a_key_made_anew() throws Exception {
        String seen = tag(REST.put("/kv/anew", "0"));
        REST.send("DELETE", "/kv/anew", "");
        REST.put("/kv/anew", "1");
        assertThat(REST.put("/kv/anew", "2", "If-Match", seen).statusCode()).isEqualTo(412);
        assertThat(REST.send("DELETE", "/kv/anew", "", "If-Match", seen).statusCode())
                .isEqualTo(412);
    }

    @Test
    void only_existing_keys_are_changed_on_demand() throws Exception {
        assertThat(REST.put("/kv/absent", "1", "If-Match", "*").statusCode()).isEqualTo(412);
        assertThat(REST.get("/kv/absent").statusCode()).isEqualTo(404);
    }

    @Test
    void a_reader_who_has_the_version_gets_no_body() throws Exception {
        String tag = tag(REST.put("/kv/cached", "x"));
        HttpResponse<String> same = REST.get("/kv/cached", "If-None-Match", "\"1\", " + tag);
        assertThat(same.statusCode()).isEqualTo(304);
        assertThat(tag(same)).isEqualTo(tag);
        String json = tag(REST.get("/api/v1/keys/cached"));
        assertThat(json).isEqualTo(tag.substring(0, tag.length() - 1) + ".j\"");
        assertThat(REST.get("/api/v1/keys/cached", "If-None-Match", json).statusCode())
                .isEqualTo(304);
    }

    @Test
    void a_time_to_live_makes_a_lease_that_a_refused_put_does_not_leave_behind() throws Exception {
        assertThat(REST.put("/kv/ttl", "x").headers().firstValue("Metastore-Lease")).isEmpty();
        int before = leases();

        HttpResponse<String> leased = REST.put("/kv/ttl?ttl=600", "y");
        assertThat(leased.headers().firstValue("Metastore-Lease")).isPresent();
        assertThat(leases()).isEqualTo(before + 1);

        assertThat(REST.put("/kv/ttl?ttl=600", "z", "If-None-Match", "*").statusCode())
                .isEqualTo(412);
        assertThat(leases()).isEqualTo(before + 1);

        HttpResponse<String> kept = REST.put("/kv/ttl?keepLease=true", "z");
        assertThat(kept.headers().firstValue("Metastore-Lease"))
                .isEqualTo(leased.headers().firstValue("Metastore-Lease"));
        assertThat(REST.put("/kv/ttl", "z").headers().firstValue("Metastore-Lease")).isEmpty();
    }

    @Test
    void a_lease_that_does_not_exist_is_no_missing_path() throws Exception {
        HttpResponse<String> refused = REST.put("/kv/leased?lease=abc", "x");
        assertThat(refused.statusCode()).isEqualTo(422);
        assertThat(RestFixture.json(refused).get("code").asText()).isEqualTo("LEASE_NOT_FOUND");
    }

    private static int leases() {
        return REST.node()
                .tenant()
                .leases()
                .leases(LeaseLeasesRequest.getDefaultInstance(), Caller.ofMember(Runnable::run))
                .toCompletableFuture()
                .join()
                .getLeasesCount();
    }

    private static String tag(HttpResponse<?> response) {
        return response.headers().firstValue("ETag").orElse("");
    }
}
