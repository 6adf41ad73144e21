package io.metastore.rest.key;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Keys in JSON, with the envelope of {@code /api/v1}. */
@Tag("slow")
final class JsonKeysTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_key_is_written_and_read_in_an_envelope() throws Exception {
        HttpResponse<String> put =
                REST.json("PUT", "/api/v1/keys/app/limits", "{\"value\":\"1 €\"}");
        assertThat(put.statusCode()).isEqualTo(201);

        JsonNode answer = RestFixture.json(REST.get("/api/v1/keys/app/limits"));

        assertThat(answer.get("code").asText()).isEqualTo("OK");
        assertThat(answer.get("message").asText()).isEmpty();
        assertThat(answer.get("revision").asLong()).isPositive();
        assertThat(answer.get("requestId").asText()).isNotEmpty();
        JsonNode data = answer.get("data");
        assertThat(data.get("key").asText()).isEqualTo("app/limits");
        assertThat(data.get("value").asText()).isEqualTo("1 €");
        assertThat(data.get("version").asLong()).isEqualTo(1);
        assertThat(data.has("value64")).isFalse();
    }

    @Test
    void bytes_that_are_no_text_are_in_base64() throws Exception {
        REST.json("PUT", "/api/v1/keys/%ff", "{\"value64\":\"/w==\"}");
        JsonNode data = RestFixture.json(REST.get("/api/v1/keys/%ff")).get("data");
        assertThat(data.get("key64").asText()).isEqualTo("/w==");
        assertThat(data.get("value64").asText()).isEqualTo("/w==");
        assertThat(data.has("key")).isFalse();
        assertThat(data.has("value")).isFalse();

        REST.put("/kv/text", "a");
        JsonNode forced = RestFixture.json(REST.get("/api/v1/keys/text?encoding=base64"));
        assertThat(forced.get("data").get("value64").asText()).isEqualTo("YQ==");
    }

    @Test
    void the_answer_shows_the_version_before_if_asked() throws Exception {
        REST.put("/kv/prev", "old");
        JsonNode put =
                RestFixture.json(
                        REST.json(
                                "PUT", "/api/v1/keys/prev", "{\"value\":\"new\",\"prevKv\":true}"));
        assertThat(put.get("data").get("prev").get("value").asText()).isEqualTo("old");
        JsonNode deleted =
                RestFixture.json(REST.send("DELETE", "/api/v1/keys/prev?prevKv=true", ""));
        assertThat(deleted.get("data").get("deleted").asInt()).isEqualTo(1);
        assertThat(deleted.get("data").get("prev").get("value").asText()).isEqualTo("new");
    }

    @Test
    void a_mismatch_shows_the_present_value() throws Exception {
        REST.put("/kv/mine", "theirs");
        HttpResponse<String> refused =
                REST.json("PUT", "/api/v1/keys/mine", "{\"value\":\"mine\",\"ifRevision\":0}");
        assertThat(refused.statusCode()).isEqualTo(412);
        assertThat(refused.headers().firstValue("Content-Type"))
                .contains("application/problem+json");
        JsonNode problem = RestFixture.json(refused);
        assertThat(problem.get("current").get("value").asText()).isEqualTo("theirs");
        assertThat(problem.get("status").asInt()).isEqualTo(412);
        assertThat(problem.get("type").asText()).isEqualTo("/problems/revision-mismatch");
        assertThat(problem.get("data").isNull()).isTrue();
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "",
                "{",
                "[]",
                "{}",
                "{\"value\":1}",
                "{\"value\":\"a\",\"value64\":\"YQ==\"}",
                "{\"value64\":\"*\"}",
                "{\"value\":\"a\",\"value\":\"b\"}",
                "{\"value\":\"a\"} x",
                "{\"value\":\"a\",\"tll\":5}",
                "{\"value\":\"a\",\"ttl\":-5}",
                "{\"value\":\"a\",\"ttl\":5,\"lease\":\"1\"}",
            })
    void a_body_that_says_nothing_clear_is_refused(String body) throws Exception {
        HttpResponse<String> refused = REST.json("PUT", "/api/v1/keys/refused", body);
        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(400);
        assertThat(REST.get("/kv/refused").statusCode()).isEqualTo(404);
    }

    @Test
    void values_of_kubernetes_are_readable() throws Exception {
        // An envelope around a ConfigMap without content.
        REST.json("PUT", "/api/v1/keys/k8s", "{\"value64\":\"azhzAAoPCgJ2MRIJQ29uZmlnTWFw\"}");
        JsonNode data = RestFixture.json(REST.get("/api/v1/keys/k8s?kubernetes=true")).get("data");
        assertThat(data.at("/kubernetes/form").asText()).isEqualTo("object");
        assertThat(data.at("/kubernetes/object/kind").asText()).isEqualTo("ConfigMap");
    }

    @Test
    void each_path_can_answer_in_the_other_form() throws Exception {
        REST.put("/kv/forms", "plain");
        assertThat(REST.get("/api/v1/keys/forms", "Accept", "application/octet-stream").body())
                .isEqualTo("plain");
        JsonNode entry = RestFixture.json(REST.get("/kv/forms", "Accept", "application/json"));
        assertThat(entry.get("value").asText()).isEqualTo("plain");
    }

    @Test
    void reads_are_possible_at_earlier_and_awaited_revisions() throws Exception {
        HttpResponse<String> first = REST.put("/kv/time", "1");
        HttpResponse<String> second = REST.put("/kv/time", "2");
        assertThat(REST.get("/kv/time?revision=" + revision(first)).body()).isEqualTo("1");
        assertThat(REST.get("/kv/time?minRevision=" + revision(second)).body()).isEqualTo("2");
        HttpResponse<String> future = REST.get("/kv/time?minRevision=1000000");
        assertThat(future.statusCode()).isEqualTo(400);
        assertThat(RestFixture.json(future).get("code").asText()).isEqualTo("FUTURE_REVISION");
    }

    private static String revision(HttpResponse<?> response) {
        return response.headers().firstValue("Metastore-Revision").orElseThrow();
    }
}
