package io.metastore.rest.list;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A list waits for a change after a revision. */
@Tag("slow")
final class WaitingListTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    private static long revision(HttpResponse<String> response) {
        return response.headers().firstValueAsLong("Metastore-Revision").orElseThrow();
    }

    private static List<String> keys(HttpResponse<String> response) throws Exception {
        assertThat(response.statusCode()).isEqualTo(200);
        return RestFixture.json(response).get("items").findValuesAsText("key");
    }

    @Test
    void it_answers_when_a_key_of_its_range_changes() throws Exception {
        long seen = revision(REST.put("/kv/next/a", ""));
        var request = REST.http().request("/kv?prefix=next/&wait=5m&after=" + seen).build();
        var waiting = REST.http().client().sendAsync(request, BodyHandlers.ofString());
        REST.put("/kv/nextdoor", "");
        assertThat(REST.get("/kv?prefix=next/&wait=1s&after=" + seen).statusCode()).isEqualTo(304);
        assertThat(waiting).isNotDone();

        REST.put("/kv/next/b", "");

        assertThat(keys(waiting.get(2, TimeUnit.MINUTES))).containsExactly("next/a", "next/b");
    }

    @Test
    void an_earlier_deletion_is_a_change_also_without_time_to_wait() throws Exception {
        long seen = revision(REST.put("/kv/gone/a", ""));
        long deleted = revision(REST.send("DELETE", "/kv/gone/a", ""));
        long now = revision(REST.put("/kv/other", ""));

        assertThat(keys(REST.get("/kv?prefix=gone/&after=" + seen))).isEmpty();
        HttpResponse<String> unchanged = REST.get("/kv?prefix=gone/&after=" + deleted);
        assertThat(unchanged.statusCode()).isEqualTo(304);
        assertThat(revision(unchanged)).isEqualTo(now);
    }

    @Test
    void a_compacted_change_is_not_missed() throws Exception {
        long seen = revision(REST.put("/kv/old/a", ""));
        REST.send("DELETE", "/kv/old/a", "");
        long now = revision(REST.put("/kv/other", ""));
        REST.json("POST", "/api/v1/compaction", "{\"revision\":" + now + "}");

        assertThat(REST.get("/kv?prefix=old/&revision=" + seen).statusCode()).isEqualTo(410);
        assertThat(keys(REST.get("/kv?prefix=old/&wait=5m&after=" + seen))).isEmpty();
    }

    @Test
    void only_the_first_page_waits() throws Exception {
        long seen = revision(REST.put("/kv/paged/a", ""));
        REST.put("/kv/paged/b", "");

        var first = REST.get("/kv?prefix=paged/&limit=1&wait=5m&after=" + seen);
        String link = first.headers().firstValue("Link").orElseThrow();

        assertThat(keys(REST.get(link.substring(1, link.indexOf('>'))))).containsExactly("paged/b");
    }

    @ParameterizedTest
    @CsvSource({
        "GET, /kv?prefix=a&after=1&wait=banana, wait",
        "GET, /kv?prefix=a&wait=5s, wait",
        "GET, /kv?prefix=a&after=1&revision=1, revision",
        "GET, /kv?prefix=a&after=999999, FUTURE_REVISION",
        "GET, /kv?prefix=a&kubernetes=true, kubernetes",
        "GET, /kv?start=b&end=a&after=0, end",
        "GET, /kv/a?wait=5s, wait",
        "GET, /kv?key=a&keysOnly=true, keysOnly",
        "DELETE, /kv?prefix=a&expected=0&prevKv=true, prevKv"
    })
    void no_parameter_is_ignored(String method, String path, String named) throws Exception {
        HttpResponse<String> response = REST.send(method, path, "");

        assertThat(response.statusCode()).isEqualTo(400);
        assertThat(response.body()).contains(named);
    }
}
