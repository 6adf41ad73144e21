package io.metastore.rest.events;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.rest.RestFixture;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Whoever loses a permission sees no further events. */
final class EventRightsTest {
    @RegisterExtension static final RestFixture REST = new RestFixture();

    @Test
    @Tag("slow")
    void a_stream_ends_when_its_user_may_no_longer_read() throws Exception {
        send("POST", "roles", "{\"name\":\"app\"}");
        send("POST", "roles/app/permissions", "{\"prefix\":\"app/\"}");
        for (String user : new String[] {"root", "alice"}) {
            send("POST", "users", "{\"name\":\"" + user + "\",\"password\":\"secret\"}");
        }
        send("POST", "users/root/roles", "{\"role\":\"root\"}");
        send("POST", "users/alice/roles", "{\"role\":\"app\"}");
        send("PUT", "authentication", "{\"enabled\":true}");

        try (EventReader events =
                EventReader.open(
                        REST,
                        "/api/v1/watch?prefix=app/",
                        request -> request.header("Authorization", basic("alice")))) {
            assertThat(events.next().name()).isEqualTo("progress");

            send("DELETE", "users/alice/roles?role=app", "");

            assertThat(events.next().name()).isEqualTo("revoked");
            assertThat(events.next()).isNull();
        }
    }

    /** While authentication is off, the credentials do not count. */
    private static void send(String method, String path, String body) throws Exception {
        var response =
                REST.send(
                        method,
                        "/api/v1/" + path,
                        body,
                        "Content-Type",
                        "application/json",
                        "Authorization",
                        basic("root"));
        assertThat(response.statusCode()).as(response.body()).isBetween(200, 201);
    }

    private static String basic(String user) {
        byte[] credentials = (user + ":secret").getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(credentials);
    }
}
