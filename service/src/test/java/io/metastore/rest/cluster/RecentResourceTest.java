package io.metastore.rest.cluster;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.rest.RestFixture;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** The timeline and the figures over HTTP. */
final class RecentResourceTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    private static JsonNode events() throws Exception {
        return RestFixture.json(REST.get("/api/v1/recent/events")).at("/data/items");
    }

    @Test
    void maintenance_is_in_the_timeline() throws Exception {
        assertThat(events().findValuesAsText("kind"))
                .contains("start")
                .doesNotContain("compaction");
        REST.put("/kv/a", "1");
        REST.put("/kv/a", "2");
        REST.json("POST", "/api/v1/compaction", "{\"revision\":3,\"physical\":true}");
        REST.send("POST", "/api/v1/defragmentation", "");

        JsonNode events = events();
        assertThat(events.findValuesAsText("message"))
                .containsOnlyOnce(
                        "the history before revision 3 was compacted",
                        "m1 was defragmented",
                        "m1 has started");
        assertThat(events.findValuesAsText("revision")).containsExactly("3");
        assertThat(events.at("/0/seenBy/0").asText()).isEqualTo("m1");
    }

    @Test
    void figures_name_their_member_and_reject_a_wrong_time() throws Exception {
        JsonNode figures = RestFixture.json(REST.get("/api/v1/recent/figures")).get("data");
        assertThat(figures.get("member").asText()).isEqualTo("1");
        assertThat(figures.get("intervalMillis").asLong()).isEqualTo(5000);

        var wrong = REST.get("/api/v1/recent/figures?after=noon");
        assertThat(wrong.statusCode()).isEqualTo(400);
        assertThat(wrong.body()).contains("after");
    }
}
