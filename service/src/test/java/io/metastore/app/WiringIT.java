package io.metastore.app;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;

import io.grpc.ManagedChannel;
import io.grpc.ManagedChannelBuilder;
import io.metastore.Ports;
import io.metastore.api.admin.MutinyAdminGrpc;
import io.metastore.api.admin.VersionRequest;
import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.NodeConfigMapping;
import io.metastore.level.Level;
import io.metastore.node.Node;
import io.quarkus.test.Mock;
import io.quarkus.test.common.http.TestHTTPResource;
import io.quarkus.test.junit.QuarkusTest;
import jakarta.enterprise.inject.Produces;
import jakarta.inject.Inject;
import jakarta.inject.Singleton;
import java.io.IOException;
import java.net.Socket;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** A member as Quarkus puts it together: its beans, and the order of {@link ClientRoutes}. */
@QuarkusTest
final class WiringIT {
    private static final HttpClient HTTP =
            HttpClient.newBuilder().version(HttpClient.Version.HTTP_1_1).build();

    @TestHTTPResource URI member;
    @Inject Node node;

    /** With the route that takes every path, and the one that rejects the console's writes. */
    @Singleton
    static final class Settings {
        @Produces
        @Mock
        @Singleton
        NodeConfig config() throws IOException {
            String peer = "http://127.0.0.1:" + Ports.next();
            return NodeConfigMapping.from(
                    Map.of(
                            "data-dir",
                            Files.createTempDirectory(Path.of("target"), "wiring").toString(),
                            "storage",
                            "memory",
                            "listen-peer-urls",
                            peer,
                            "initial-advertise-peer-urls",
                            peer,
                            "initial-cluster",
                            "default=" + peer,
                            "enable-store-api",
                            "true",
                            "console",
                            "read-only"));
        }
    }

    @BeforeEach
    void ready() throws Exception {
        node.ready().toCompletableFuture().get(2, TimeUnit.MINUTES);
    }

    @Test
    void the_keys_at_the_root_get_only_paths_that_no_other_route_has() throws Exception {
        assertThat(send("GET", "/version", "").body()).contains("etcdserver");
        assertThat(send("GET", "/livez", "").body()).isEqualTo("ok\n");
        assertThat(send("GET", "/q/health/live", "").body()).contains("UP");
        assertThat(send("GET", "/metrics", "").body())
                .contains("etcd_server_has_leader 1")
                .doesNotContain("# EOF");
        assertThat(send("POST", "/v3/maintenance/status", "{}").body()).contains("raftIndex");
        assertThat(send("GET", "/console/", "").body()).contains("read_only");
        assertThat(send("GET", "/", "", "Accept", "text/html").statusCode()).isEqualTo(302);
        assertThat(send("GET", "/", "").body()).contains("q/openapi");

        assertThat(send("PUT", "/other", "1").statusCode()).isEqualTo(201);
        assertThat(send("GET", "/kv/other", "").body()).isEqualTo("1");
    }

    @Test
    void a_read_only_console_plans_an_undo_and_does_not_run_it() throws Exception {
        String[] page = {"Metastore-Console", "1", "Content-Type", "application/json"};
        String body = "{\"key\":\"planned\",\"revision\":1,\"run\":%s}";

        assertThat(send("POST", "/api/v1/undo?wait=60s", body.formatted(false), page).body())
                .contains("\"state\":\"planned\"");
        assertThat(send("POST", "/api/v1/undo", body.formatted(true), page).body())
                .contains("PERMISSION_DENIED", "read-only");
    }

    @ParameterizedTest
    @ValueSource(
            strings = {
                "GET /version HTTP/1.1\r\n",
                "GET /kv/a HTTP/1.1\r\nHost: a:b:[\r\n",
                "GET ?a HTTP/1.1\r\nHost: a\r\n"
            })
    void a_malformed_request_is_told_what_is_wrong(String head) throws Exception {
        try (var socket = new Socket(member.getHost(), member.getPort())) {
            socket.setSoTimeout(120_000);
            socket.getOutputStream().write((head + "Connection: close\r\n\r\n").getBytes(US_ASCII));

            // Quarkus would log an error, and respond with its ID.
            assertThat(new String(socket.getInputStream().readAllBytes(), US_ASCII))
                    .startsWith("HTTP/1.1 400")
                    .contains("400 Bad Request: ");
        }
    }

    @Test
    void keys_are_taken_as_they_were_sent() throws Exception {
        assertThat(send("PUT", "/kv/../metrics", "2").statusCode()).isEqualTo(201);
        assertThat(send("GET", "/kv?key=../metrics", "").body()).isEqualTo("2");
    }

    @Test
    void a_resource_is_reached_only_through_the_rules_of_the_interface() throws Exception {
        String role = "{\"name\":\"a/b\"}";
        assertThat(send("POST", "/api/v1/roles", role, "Metastore-Console", "1").body())
                .contains("read-only");
        assertThat(send("POST", "/api/v1/roles", role, "Origin", "http://other.example").body())
                .contains("CROSS_SITE");
        assertThat(send("GET", "/x/../api/v1/roles", "").body()).contains("KEY_NOT_FOUND");

        assertThat(send("POST", "/api/v1/roles", role).statusCode()).isEqualTo(201);
        assertThat(send("POST", "/api/v1/roles", role).body()).contains("\"status\":409");
        assertThat(send("GET", "/api/v1/roles/a%2Fb", "", "Accept", "text/html").body())
                .endsWith("\"data\":{\"name\":\"a/b\",\"permissions\":[]}}");
        assertThat(send("GET", "/metrics", "").body())
                .contains("route=\"/api/v1/roles\",status=\"201\"");
    }

    @Test
    void a_resource_takes_a_body_over_http2() throws Exception {
        HttpClient client = HttpClient.newBuilder().version(HttpClient.Version.HTTP_2).build();
        var roles =
                HttpRequest.newBuilder(member.resolve("/api/v1/roles"))
                        .header("Content-Type", "application/json");
        client.send(roles.build(), BodyHandlers.discarding());

        var created =
                client.send(
                        roles.POST(BodyPublishers.ofString("{\"name\":\"two\"}")).build(),
                        BodyHandlers.ofString());

        assertThat(created.version()).isEqualTo(HttpClient.Version.HTTP_2);
        assertThat(created.statusCode()).isEqualTo(201);
        assertThat(send("GET", "/api/v1/roles/two", "").statusCode()).isEqualTo(200);
    }

    @Test
    void a_mutiny_service_passes_our_interceptors() throws Exception {
        ManagedChannel channel =
                ManagedChannelBuilder.forAddress(member.getHost(), member.getPort())
                        .usePlaintext()
                        .build();
        try {
            var version =
                    MutinyAdminGrpc.newMutinyStub(channel)
                            .version(VersionRequest.getDefaultInstance())
                            .await()
                            .atMost(Duration.ofMinutes(2));
            assertThat(version.getProgram().getHighestLevel()).isEqualTo(Level.HIGHEST.number());
        } finally {
            channel.shutdownNow();
        }
        assertThat(send("GET", "/metrics", "").body())
                .containsPattern("grpc_server_started_total.*metastore.v1.Admin.* 1");
    }

    private HttpResponse<String> send(String method, String path, String body, String... headers)
            throws Exception {
        var request =
                HttpRequest.newBuilder(URI.create("http://" + member.getAuthority() + path))
                        .method(method, BodyPublishers.ofString(body))
                        .header("Content-Type", "application/json");
        if (headers.length > 0) {
            request.headers(headers);
        }
        return HTTP.send(request.build(), BodyHandlers.ofString());
    }
}
