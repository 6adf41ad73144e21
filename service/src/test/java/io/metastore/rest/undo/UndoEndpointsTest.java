package io.metastore.rest.undo;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.errorprone.annotations.CanIgnoreReturnValue;
import io.metastore.kubernetes.Samples;
import io.metastore.rest.RestFixture;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.List;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Undos as jobs, with users. */
@Tag("slow")
final class UndoEndpointsTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    private static HttpResponse<String> send(String user, String method, String path, String body)
            throws Exception {
        String credentials =
                Base64.getEncoder()
                        .encodeToString((user + ":secret").getBytes(StandardCharsets.UTF_8));
        return REST.send(
                method,
                "/api/v1/" + path,
                body.replace('\'', '"'),
                "Content-Type",
                "application/json",
                "Authorization",
                "Basic " + credentials);
    }

    @CanIgnoreReturnValue
    private static JsonNode ok(String user, String method, String path, String body)
            throws Exception {
        var response = send(user, method, path, body);
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
        return RestFixture.json(response).get("data");
    }

    private static long put(String key, String value) throws Exception {
        return Long.parseLong(
                REST.put("/kv/" + key, value)
                        .headers()
                        .firstValue("Metastore-Revision")
                        .orElseThrow());
    }

    private static void delete(String prefix) throws Exception {
        ok("", "POST", "txn", "{'success':[{'op':'delete','prefix':'%s'}]}".formatted(prefix));
    }

    private static JsonNode plan(String user, String prefix, long revision, String more)
            throws Exception {
        return ok(
                user,
                "POST",
                "undo?wait=30s",
                "{'prefix':'%s','revision':%d%s}".formatted(prefix, revision, more));
    }

    private static String path(JsonNode job) {
        return "undo/" + job.get("id").asText();
    }

    @Test
    void a_job_writes_what_it_has_shown_and_names_what_it_has_not() throws Exception {
        put("job/a", "old");
        long revision = put("job/b", "old");
        delete("job/");
        put("job/c", "new");
        put("job/lock?ttl=600", "mine");

        JsonNode job = plan("", "job/", revision, "");
        put("job/b", "unseen");

        assertThat(job.at("/plan/items").findValuesAsText("key"))
                .containsExactly("job/c", "job/a", "job/b");
        assertThat(job.at("/plan/leftAlone").toString())
                .isEqualTo("[{\"key\":\"job/lock\",\"reason\":\"held\"}]");
        assertThat(ok("", "GET", path(job) + "/items?limit=1&continue=1", "").toString())
                .contains("job/b", "\"continue\":\"2\"");
        JsonNode done = ok("", "POST", path(job) + "/run?wait=30s", "{}");
        assertThat(done.get("state").asText()).isEqualTo("incomplete");
        assertThat(done.at("/result/setbacks").findValuesAsText("key")).containsExactly("job/b");
        assertThat(Stream.of("a", "b", "lock").map(UndoEndpointsTest::valueInJob))
                .containsExactly("old", "unseen", "mine");
        assertThat(ok("", "POST", path(job) + "/run", "{}")).isEqualTo(done);
        ok("", "DELETE", path(job), "");
        assertThat(send("", "GET", path(job), "").body()).contains("UNDO_NOT_FOUND", "half done");
    }

    private static String valueInJob(String name) {
        try {
            return REST.get("/kv/job/" + name).body();
        } catch (IOException | InterruptedException e) {
            throw new AssertionError(e);
        }
    }

    @Test
    void a_plan_with_conflicts_runs_only_if_a_part_is_asked_for() throws Exception {
        put("part/plain", "old");
        long revision = put("part/pods/shop/a", Samples.object("old"));
        put("part/plain", "new");
        put("part/pods/shop/a", Samples.object("new"));
        JsonNode job = plan("", "part/", revision, "");

        assertThat(send("", "POST", path(job) + "/run", "{}").statusCode()).isEqualTo(409);
        assertThat(plan("", "part/", revision, ",'run':true").at("/error/detail").asText())
                .contains("the conflict recreated");
        assertThat(
                        ok("", "POST", path(job) + "/run?wait=30s", "{'partial':true}")
                                .get("state")
                                .asText())
                .isEqualTo("incomplete");
        assertThat(REST.get("/kv/part/plain").body()).isEqualTo("old");
    }

    @Test
    @Tag("real-time")
    void an_action_is_listed_and_taken_back_by_its_name() throws Exception {
        put("act/x/a", "old");
        put("act/y/a", "old");
        delete("act/x/");
        long written = put("act/sibling", "new");
        delete("act/y/");

        JsonNode action = ok("", "GET", "actions?prefix=act/y/&limit=1", "").at("/items/0");

        assertThat(action.get("what").asText()).isEqualTo("act/: 2 keys deleted");
        assertThat(
                        ok("", "GET", "actions?key=act/y/a&revision=" + (written + 1), "")
                                .at("/items/0/action"))
                .isEqualTo(action.get("action"));
        assertThat(
                        ok("", "POST", "undo?wait=30s", "{'action':%d}".formatted(written + 1))
                                .at("/error/detail")
                                .asText())
                .contains("a part of action");
        JsonNode job =
                ok(
                        "",
                        "POST",
                        "undo?wait=30s",
                        "{'action':%s,'last':%s,'run':true}"
                                .formatted(action.get("action"), action.get("last")));
        assertThat(job.get("state").asText()).isEqualTo("done");
        assertThat(job.at("/plan/items").findValuesAsText("key"))
                .containsExactly("act/x/a", "act/y/a");
    }

    @Test
    void plans_that_wait_give_way_to_newer_ones() throws Exception {
        long revision = put("many/a", "old");
        JsonNode first = plan("", "many/", revision, "");
        for (int i = 0; i < 70; i++) {
            assertThat(plan("", "many/", revision, "").get("state").asText()).isEqualTo("planned");
        }

        assertThat(send("", "GET", path(first), "").statusCode()).isEqualTo(404);
    }

    @Test
    void a_restore_takes_steps_and_knows_no_waves() throws Exception {
        long revision = put("steps", "");
        for (int i = 0; i < 11; i++) {
            int first = i * 100;
            ok(
                    "",
                    "POST",
                    "txn",
                    IntStream.range(first, first + 100)
                            .mapToObj("{'op':'put','key':'steps/%d','value':''}"::formatted)
                            .collect(Collectors.joining(",", "{'success':[", "]}")));
        }
        String body = "{'prefix':'steps/','revision':" + revision;

        JsonNode step = ok("", "POST", "restore", body + "}");
        JsonNode last =
                ok(
                        "",
                        "POST",
                        "restore",
                        body
                                + ",'seen':%s,'continue':%s}"
                                        .formatted(step.get("seen"), step.get("continue")));

        assertThat(step.get("items")).hasSize(1000);
        assertThat(last.get("items")).hasSize(100);
        assertThat(last.has("continue")).isFalse();
        assertThat(send("", "POST", "restore", body + ",'wave':true}").statusCode()).isEqualTo(400);
    }

    @Test
    void a_job_belongs_to_its_caller_and_has_the_present_rights() throws Exception {
        put("own/a", "old");
        long revision = put("owo", "old");
        delete("ow");
        for (String name : List.of("root", "ann")) {
            ok("root", "POST", "users", "{'name':'%s','password':'secret'}".formatted(name));
            ok("root", "POST", "roles", "{'name':'%s'}".formatted(name));
            ok("root", "POST", "users/%s/roles".formatted(name), "{'role':'%s'}".formatted(name));
        }
        ok("root", "POST", "roles/ann/permissions", "{'prefix':'own/','type':'readwrite'}");
        ok("root", "PUT", "authentication", "{'enabled':true}");
        try {
            JsonNode job = plan("ann", "own/", revision, "");
            assertThat(send("root", "GET", path(job), "").statusCode()).isEqualTo(404);
            assertThat(plan("ann", "ow", revision, "").at("/error/code").asText())
                    .isEqualTo("PERMISSION_DENIED");
            JsonNode part =
                    plan("ann", "ow", revision, ",'deletedBy':" + (revision + 1)).get("plan");
            assertThat(part.get("items").findValuesAsText("key")).containsExactly("own/a");
            assertThat(part.get("restricted").asBoolean()).isTrue();

            ok("root", "POST", "roles/ann/permissions", "{'prefix':'own/','type':'read'}");

            assertThat(
                            ok("ann", "POST", path(job) + "/run?wait=30s", "{}")
                                    .at("/error/code")
                                    .asText())
                    .isEqualTo("PERMISSION_DENIED");
            assertThat(
                            send(
                                            "ann",
                                            "POST",
                                            "restore",
                                            "{'prefix':'own/','revision':%d}".formatted(revision))
                                    .statusCode())
                    .isEqualTo(403);
            assertThat(send("root", "GET", "keys/own/a", "").statusCode()).isEqualTo(404);
        } finally {
            ok("root", "PUT", "authentication", "{'enabled':false}");
        }
    }
}
