package io.metastore.tests.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.grpc.StatusRuntimeException;
import io.metastore.tests.client.Client;
import io.metastore.tests.client.Requests;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Member;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.time.Duration;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** With an address for HTTP, the others serve only gRPC. */
@OnCluster(members = 1)
@Tag("real-time")
final class HttpAddressIT {
    private static final Duration SHORT = Duration.ofSeconds(5);
    private static final int OK = 200;

    private final Launcher launcher;

    HttpAddressIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void http_and_grpc_are_served_apart() throws Exception {
        String url = launcher.freeUrl();
        String metrics = launcher.freeUrl();
        Member member =
                launcher.start("--listen-client-http-urls", url, "--listen-metrics-urls", metrics)
                        .member(0);
        member.client().kv().put(Requests.put("k", "v"));

        assertThat(status(url, "/health")).isEqualTo(OK);
        assertThat(status(url, "/metrics")).isEqualTo(OK);
        assertThat(status(url, "/v3/kv/range")).isEqualTo(OK);
        assertThat(status(metrics, "/metrics")).isEqualTo(OK);
        try (Client other = new Client(URI.create(url).getPort())) {
            var impatient = other.withDeadline(SHORT);
            assertThatThrownBy(() -> impatient.kv().put(Requests.put("k", "w")))
                    .isInstanceOf(StatusRuntimeException.class);
        }
        for (String path : new String[] {"/health", "/metrics", "/v3/kv/range"}) {
            assertThat(status(member.clientUrl(), path)).as(path).isNotEqualTo(OK);
        }
    }

    /** Zero if the response is not HTTP. */
    private static int status(String url, String path) throws InterruptedException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url + path));
        if (path.startsWith("/v3")) {
            request.POST(BodyPublishers.ofString("{\"key\":\"aw==\"}"));
        }
        try {
            return HttpClient.newBuilder()
                    .version(HttpClient.Version.HTTP_1_1)
                    .build()
                    .send(request.timeout(SHORT).build(), BodyHandlers.ofString())
                    .statusCode();
        } catch (IOException e) {
            return 0;
        }
    }
}
