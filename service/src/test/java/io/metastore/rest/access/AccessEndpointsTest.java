package io.metastore.rest.access;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Users and roles over HTTP, while authentication is off. */
@Tag("slow")
final class AccessEndpointsTest {
    private static final String USERS = "/api/v1/users";
    private static final String ROLES = "/api/v1/roles";

    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    void a_role_gets_and_loses_permissions() throws Exception {
        assertThat(add(ROLES, "app").statusCode()).isEqualTo(201);
        String permissions = ROLES + "/app/permissions";

        REST.json("POST", permissions, "{\"type\":\"read\",\"key\":\"flags\"}");
        JsonNode role = data(REST.json("POST", permissions, "{\"prefix\":\"app/\"}"));

        assertThat(role.get("permissions").toString())
                .isEqualTo(
                        "[{\"type\":\"readwrite\",\"key\":\"app/\",\"end\":\"app0\"},"
                                + "{\"type\":\"read\",\"key\":\"flags\"}]");
        assertThat(data(REST.get(ROLES + "/app"))).isEqualTo(role);
        JsonNode left = data(REST.send("DELETE", permissions + "?start=app/&end=app0", ""));
        assertThat(left.get("permissions").findValuesAsText("key")).containsExactly("flags");
        assertThat(REST.json("POST", permissions, "{\"type\":\"read\"}").statusCode())
                .isEqualTo(400);
    }

    @Test
    void a_user_gets_and_loses_roles() throws Exception {
        add(ROLES, "team/blue");
        assertThat(add(USERS, "team/bob").statusCode()).isEqualTo(201);
        String bob = USERS + "/team%2Fbob";

        var granted = REST.json("POST", bob + "/roles", "{\"role\":\"team/blue\"}");
        assertThat(data(granted).get("roles").get(0).asText()).isEqualTo("team/blue");
        var revoked = REST.send("DELETE", bob + "/roles?role=team/blue", "");
        assertThat(data(revoked).get("roles")).isEmpty();
        var changed = REST.json("PUT", bob + "/password", "{\"password\":\"x\"}");
        assertThat(data(changed).get("name").asText()).isEqualTo("team/bob");

        assertThat(REST.send("DELETE", bob, "").statusCode()).isEqualTo(200);
        assertThat(REST.get(bob).statusCode()).isEqualTo(404);
        assertThat(REST.send("DELETE", bob, "").statusCode()).isEqualTo(404);
    }

    @Test
    void users_are_listed_by_pages_with_their_roles() throws Exception {
        add(ROLES, "paged");
        for (String name : List.of("p1", "p2", "p3", "other")) {
            add(USERS, name);
        }
        REST.json("POST", USERS + "/p2/roles", "{\"role\":\"paged\"}");
        List<String> found = new ArrayList<>();
        String next = "";
        do {
            JsonNode page = data(REST.get(USERS + "?contains=p&limit=2" + next));
            page.get("items").forEach(user -> found.add(user.get("name") + "" + user.get("roles")));
            next = page.has("continue") ? "&continue=" + page.get("continue").asText() : "";
        } while (!next.isEmpty());

        assertThat(found).containsExactly("\"p1\"[]", "\"p2\"[\"paged\"]", "\"p3\"[]");
        JsonNode withRole = data(REST.get(USERS + "?role=paged"));
        assertThat(withRole.get("items").findValuesAsText("name")).containsExactly("p2");
    }

    @Test
    void a_name_that_browsers_remove_from_paths_can_be_a_parameter() throws Exception {
        add(ROLES, "..");
        add(USERS, "..");
        add(USERS, "-");

        data(REST.json("POST", USERS + "/-/roles?name=..", "{\"role\":\"..\"}"));

        assertThat(data(REST.get(USERS + "/-?name=..")).get("roles").get(0).asText())
                .isEqualTo("..");
        assertThat(data(REST.get(USERS + "/-")).get("roles")).isEmpty();
        assertThat(REST.get(USERS + "/-?name=").statusCode()).isEqualTo(404);
        assertThat(REST.get(USERS + "/alice?name=..").statusCode()).isEqualTo(400);
    }

    @Test
    void a_name_reaches_its_resource_as_it_was_sent() throws Exception {
        for (String name : List.of(".", "roles", "a;b", "%41", "a+b é")) {
            add(USERS, name);
        }

        // Resolved, this path would delete the user "roles".
        REST.send("DELETE", USERS + "/./roles?role=x", "");

        List<String> found = new ArrayList<>();
        for (String sent : List.of(".", "roles", "a;b", "%2541", "a+b%20%C3%A9")) {
            found.add(data(REST.get(USERS + "/" + sent)).get("name").asText());
        }
        assertThat(found).containsExactly(".", "roles", "a;b", "%41", "a+b é");
    }

    private static HttpResponse<String> add(String path, String name) throws Exception {
        return REST.json("POST", path, "{\"name\":\"" + name + "\"}");
    }

    private static JsonNode data(HttpResponse<String> response) throws Exception {
        assertThat(response.statusCode()).as(response.body()).isEqualTo(200);
        return RestFixture.json(response).get("data");
    }
}
