package io.metastore.rest.key;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.rest.RestFixture;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A condition or option that a client relies on is respected or refused, but never ignored. */
@Tag("slow")
final class IgnoredConditionsTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @BeforeEach
    void store() throws Exception {
        REST.put("/kv/kept", "1");
    }

    private static void assertKept() throws Exception {
        assertThat(REST.get("/kv/kept").body()).isEqualTo("1");
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {
                "/api/v1/keys/kept               | {\"ifRevision\":1}",
                "/api/v1/keys?key=kept&expected=0| ''",
                "/api/v1/keys?key=kept&prefix=z  | ''",
                "/api/v1/keys?start=kept&end=%00&expected=9 | ''",
            })
    void a_deletion_that_says_two_things_is_refused(String path, String body) throws Exception {
        assertThat(REST.json("DELETE", path.strip(), body).statusCode()).isEqualTo(400);
        assertKept();
    }

    @Test
    void conditions_are_for_single_keys() throws Exception {
        String tag = "\"1\"";
        assertThat(
                        REST.send(
                                        "DELETE",
                                        "/api/v1/keys?prefix=kept&expected=1",
                                        "",
                                        "If-Match",
                                        tag)
                                .statusCode())
                .isEqualTo(400);
        String batch = "{\"operations\":[{\"op\":\"delete\",\"key\":\"kept\"}]}";
        assertThat(
                        REST.send(
                                        "POST",
                                        "/api/v1/batch",
                                        batch,
                                        "If-Match",
                                        tag,
                                        "Content-Type",
                                        "application/json")
                                .statusCode())
                .isEqualTo(400);
        assertKept();
    }

    @Test
    void two_lines_of_a_header_are_one_list() throws Exception {
        var answer = REST.put("/kv/kept", "2", "If-None-Match", "\"1\"", "If-None-Match", "\"2\"");
        assertThat(answer.statusCode()).isEqualTo(400);
        assertKept();
    }

    @Test
    void a_condition_on_a_member_id_means_a_key() throws Exception {
        String member =
                RestFixture.json(REST.get("/api/v1/members"))
                        .get("data")
                        .get("items")
                        .get(0)
                        .get("id")
                        .asText();
        var answer = REST.send("DELETE", "/store/" + member, "", "If-Match", "\"5\"");
        assertThat(answer.statusCode()).isEqualTo(412);
    }

    @Test
    void a_comparison_has_one_target() throws Exception {
        String txn =
                "{\"compare\":[{\"key\":\"kept\",\"version\":1,\"value\":\"WRONG\"}],"
                        + "\"success\":[{\"op\":\"delete\",\"key\":\"kept\"}]}";
        assertThat(REST.json("POST", "/api/v1/txn", txn).statusCode()).isEqualTo(400);
        assertKept();
    }

    @ParameterizedTest
    @ValueSource(strings = {"/kv/gone?ttl=0", "/api/v1/keys/gone?ttl=0"})
    void no_time_to_live_is_not_for_ever(String path) throws Exception {
        assertThat(REST.json("PUT", path, "{\"value\":\"1\"}").statusCode()).isEqualTo(400);
        assertThat(REST.get("/kv/gone").statusCode()).isEqualTo(404);
    }

    @Test
    void parameters_count_beside_a_value_in_json() throws Exception {
        var put = REST.json("PUT", "/api/v1/keys/leased?ttl=600", "{\"value\":\"1\"}");
        assertThat(put.statusCode()).isEqualTo(201);
        assertThat(REST.get("/kv/leased").headers().firstValue("Metastore-Lease")).isPresent();
        var twice = REST.json("PUT", "/api/v1/keys/leased?ttl=30", "{\"value\":\"1\",\"ttl\":9}");
        assertThat(twice.statusCode()).isEqualTo(400);
    }

    @Test
    void half_a_character_is_refused() throws Exception {
        String batch = "{\"operations\":[{\"op\":\"put\",\"key\":\"\\ud800\",\"value\":\"1\"}]}";
        assertThat(REST.json("POST", "/api/v1/batch", batch).statusCode()).isEqualTo(400);
    }

    @Test
    void a_cached_answer_in_one_form_does_not_stand_for_the_other() throws Exception {
        String tag = REST.get("/api/v1/keys/kept").headers().firstValue("ETag").orElseThrow();
        var raw = REST.get("/kv/kept", "If-None-Match", tag);
        assertThat(raw.statusCode()).isEqualTo(200);
        assertThat(raw.headers().firstValue("Vary")).hasValue("Accept");
        assertThat(REST.get("/api/v1/keys/kept", "If-None-Match", tag).statusCode()).isEqualTo(304);
    }

    @Test
    void a_list_without_an_end_has_all_keys() throws Exception {
        REST.put("/kv/%01first", "1");
        var list = RestFixture.json(REST.get("/kv?start=&count=true"));
        assertThat(list.get("items")).hasSize(list.get("count").asInt());
        assertThat(list.get("count").asInt()).isGreaterThan(1);
    }

    @Test
    void a_client_waits_for_a_key_also_after_a_compaction() throws Exception {
        long revision = RestFixture.json(REST.get("/api/v1/keys/kept")).get("revision").asLong();
        REST.json("POST", "/api/v1/compaction", "{\"revision\":" + revision + "}");
        assertThat(REST.get("/kv/never?after=0&wait=1s").statusCode()).isEqualTo(304);
        assertThat(REST.get("/kv/kept?after=0&revision=1&wait=1s").statusCode()).isEqualTo(400);
    }
}
