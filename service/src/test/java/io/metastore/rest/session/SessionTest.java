package io.metastore.rest.session;

import static org.assertj.core.api.Assertions.assertThat;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.ByteString;
import io.metastore.api.authpb.Permission;
import io.metastore.api.etcdserverpb.AuthEnableRequest;
import io.metastore.api.etcdserverpb.AuthRoleAddRequest;
import io.metastore.api.etcdserverpb.AuthRoleGrantPermissionRequest;
import io.metastore.api.etcdserverpb.AuthUserAddRequest;
import io.metastore.api.etcdserverpb.AuthUserGrantRoleRequest;
import io.metastore.api.etcdserverpb.LeaseGrantRequest;
import io.metastore.api.v3lockpb.LockRequest;
import io.metastore.node.access.Caller;
import io.metastore.node.auth.AuthService;
import io.metastore.rest.RestFixture;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.util.Base64;
import java.util.concurrent.CompletionStage;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.extension.RegisterExtension;

/** Who may do what over HTTP, once authentication is on. */
@Tag("slow")
final class SessionTest {
    private static final Caller MEMBER = Caller.ofMember(Runnable::run);
    private static final String PASSWORD = "se:cret";

    @RegisterExtension static final RestFixture REST = new RestFixture();

    @BeforeAll
    static void turnOn() {
        AuthService users = REST.node().tenant().authentication().service();
        done(users.roleAdd(AuthRoleAddRequest.newBuilder().setName("app").build(), MEMBER));
        grant(users, Permission.Type.READWRITE, "app/", "app0");
        grant(users, Permission.Type.WRITE, "inbox", "");
        addUser(users, "root", "root");
        addUser(users, "alice", "app");
        done(users.enable(AuthEnableRequest.getDefaultInstance(), MEMBER));
    }

    private static void grant(AuthService users, Permission.Type type, String key, String end) {
        done(
                users.roleGrantPermission(
                        AuthRoleGrantPermissionRequest.newBuilder()
                                .setName("app")
                                .setPerm(
                                        Permission.newBuilder()
                                                .setPermType(type)
                                                .setKey(ByteString.copyFromUtf8(key))
                                                .setRangeEnd(ByteString.copyFromUtf8(end)))
                                .build(),
                        MEMBER));
    }

    private static void addUser(AuthService users, String name, String role) {
        done(
                users.userAdd(
                        AuthUserAddRequest.newBuilder().setName(name).setPassword(PASSWORD).build(),
                        MEMBER));
        done(
                users.userGrantRole(
                        AuthUserGrantRoleRequest.newBuilder().setUser(name).setRole(role).build(),
                        MEMBER));
    }

    private static void done(CompletionStage<?> stage) {
        stage.toCompletableFuture().join();
    }

    @Test
    void only_root_sees_threads_and_recordings() throws Exception {
        for (String path : new String[] {"/debug/threads", "/debug/jfr?seconds=1"}) {
            assertThat(REST.get(path).statusCode()).isEqualTo(401);
            assertThat(REST.get(path, "Authorization", basic(PASSWORD)).statusCode())
                    .isEqualTo(403);
        }
        byte[] root = ("root:" + PASSWORD).getBytes(StandardCharsets.UTF_8);
        String header = "Basic " + Base64.getEncoder().encodeToString(root);
        assertThat(REST.get("/debug/threads", "Authorization", header).statusCode()).isEqualTo(200);
    }

    @Test
    void a_client_must_sign_in() throws Exception {
        HttpResponse<String> refused = REST.get("/kv/app/a");
        assertThat(refused.statusCode()).as(refused.body()).isEqualTo(401);
        assertThat(refused.headers().allValues("WWW-Authenticate")).hasSize(2);
        HttpResponse<String> console = REST.get("/kv/app/a", "Metastore-Console", "1");
        assertThat(console.headers().allValues("WWW-Authenticate")).containsExactly("Bearer");
        assertThat(REST.get("/kv/app/a", "Authorization", basic("wrong")).statusCode())
                .isEqualTo(401);
        assertThat(REST.get("/problems").statusCode()).isEqualTo(200);
    }

    @Test
    void a_user_does_what_the_roles_permit() throws Exception {
        String alice = basic(PASSWORD);
        assertThat(REST.put("/kv/app/a", "1", "Authorization", alice).statusCode()).isEqualTo(201);
        assertThat(REST.get("/kv/app/a", "Authorization", alice).body()).isEqualTo("1");
        assertThat(REST.get("/kv/other", "Authorization", alice).statusCode()).isEqualTo(403);
        assertThat(REST.get("/api/v1/watch?prefix=", "Authorization", alice).statusCode())
                .isEqualTo(403);
        // A key that may be written but not read.
        assertThat(REST.put("/kv/inbox", "letter", "Authorization", alice).statusCode())
                .isEqualTo(200);
        assertThat(REST.get("/kv/inbox", "Authorization", alice).statusCode()).isEqualTo(403);
    }

    @Test
    void a_user_sees_the_leases_and_locks_of_keys_that_it_may_read() throws Exception {
        lock("app/lock", 0xb1);
        lock("other/lock", 0xb2);
        String alice = basic(PASSWORD);

        JsonNode leases = data(REST.get("/api/v1/leases?keys=true", "Authorization", alice));
        assertThat(leases.get("items").findValuesAsText("id")).containsExactly("b1");
        assertThat(leases.get("restricted").asBoolean()).isTrue();
        JsonNode locks = data(REST.get("/api/v1/locks", "Authorization", alice));
        assertThat(locks.get("items").findValuesAsText("name")).containsExactly("app/lock");
        assertThat(locks.get("restricted").asBoolean()).isTrue();
        var refused = REST.get("/api/v1/locks?name=other/lock", "Authorization", alice);
        assertThat(refused.statusCode()).isEqualTo(403);
    }

    private static void lock(String name, long lease) throws Exception {
        var grant = LeaseGrantRequest.newBuilder().setID(lease).setTTL(600).build();
        done(REST.node().tenant().leases().grant(grant, MEMBER));
        done(
                REST.node()
                        .tenant()
                        .locks()
                        .lock(
                                LockRequest.newBuilder()
                                        .setName(ByteString.copyFromUtf8(name))
                                        .setLease(lease)
                                        .build(),
                                MEMBER));
    }

    private static JsonNode data(HttpResponse<String> response) throws Exception {
        return RestFixture.json(response).get("data");
    }

    @Test
    void a_cookie_counts_only_for_our_own_pages() throws Exception {
        HttpResponse<String> signedIn =
                REST.json(
                        "POST",
                        "/api/v1/session",
                        "{\"name\":\"alice\",\"password\":\"" + PASSWORD + "\"}");
        assertThat(signedIn.statusCode()).as(signedIn.body()).isEqualTo(200);
        String cookie = signedIn.headers().firstValue("Set-Cookie").orElseThrow();
        assertThat(cookie).contains("; HttpOnly").contains("; SameSite=Strict");
        String token = cookie.substring(0, cookie.indexOf(';'));

        assertThat(REST.get("/api/v1/session", "Cookie", token).statusCode()).isEqualTo(200);
        assertThat(REST.get("/kv/app/x", "Cookie", token).statusCode()).isEqualTo(401);
        // A program at another port of the host gets the cookie, and can send any header.
        String[] guessing = {
            "Cookie", token, "Metastore-Console", "1", "Sec-Fetch-Site", "same-origin"
        };
        assertThat(REST.get("/kv/app/x", guessing).statusCode()).isEqualTo(401);
        String value = token.substring(token.indexOf('=') + 1);
        assertThat(REST.get("/kv/app/x", "Authorization", value).statusCode()).isEqualTo(401);

        String mask = signedIn.headers().firstValue("Metastore-Console").orElseThrow();
        String link = "/kv/app/x?console-mask=" + mask;
        assertThat(REST.get(link).statusCode()).isEqualTo(401);
        assertThat(REST.get(link, "Cookie", token).statusCode()).isIn(200, 404);
        JsonNode session =
                RestFixture.json(
                                REST.get(
                                        "/api/v1/session",
                                        "Cookie",
                                        token,
                                        "Metastore-Console",
                                        mask))
                        .get("data");
        assertThat(session.get("user").asText()).isEqualTo("alice");
        assertThat(session.get("all").asBoolean()).isFalse();
        assertThat(session.at("/permissions/0/key").asText()).isEqualTo("app/");
        HttpResponse<String> out = REST.send("DELETE", "/api/v1/session", "");
        assertThat(out.headers().firstValue("Set-Cookie").orElseThrow()).contains("Max-Age=0");
    }

    @Test
    void only_root_manages_users() throws Exception {
        String[] alice = {"Authorization", basic(PASSWORD)};
        String[] root = {"Authorization", basic("root", PASSWORD)};

        JsonNode all = data(REST.get("/api/v1/users", root));
        assertThat(all.get("items").findValuesAsText("name")).containsExactly("alice", "root");
        assertThat(all.toString()).doesNotContain("assword");
        assertThat(REST.get("/api/v1/users", alice).statusCode()).isEqualTo(403);
        assertThat(REST.get("/api/v1/roles", alice).statusCode()).isEqualTo(403);
        assertThat(REST.get("/api/v1/users/root", alice).statusCode()).isEqualTo(403);
        assertThat(REST.get("/api/v1/users/alice", alice).statusCode()).isEqualTo(200);
        assertThat(REST.get("/api/v1/roles/app", alice).statusCode()).isEqualTo(200);
        assertThat(REST.send("DELETE", "/api/v1/users/root", "", alice).statusCode())
                .isEqualTo(403);
        assertThat(REST.get("/api/v1/users").statusCode()).isEqualTo(401);
    }

    @Test
    void root_may_do_everything_without_a_role_of_that_name() throws Exception {
        HttpResponse<String> session =
                REST.get("/api/v1/session", "Authorization", basic("root", PASSWORD));

        assertThat(session.statusCode()).as(session.body()).isEqualTo(200);
        assertThat(RestFixture.json(session).at("/data/all").asBoolean()).isTrue();
    }

    private static String basic(String password) {
        return basic("alice", password);
    }

    private static String basic(String user, String password) {
        byte[] credentials = (user + ":" + password).getBytes(StandardCharsets.UTF_8);
        return "Basic " + Base64.getEncoder().encodeToString(credentials);
    }
}
