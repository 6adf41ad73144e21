package io.metastore.rest.session;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.rest.routing.SessionCookie;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import io.vertx.core.Future;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.net.PemKeyCertOptions;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.TimeUnit;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The cookie over TLS. {@code SessionTest} has the one without. */
final class SessionCookieTest {
    /** The first handshake of a JVM can take long on a busy machine. */
    private static final int HANDSHAKE_SECONDS = 120;

    private static final long PATIENCE_SECONDS = 120;

    private final Vertx vertx = Vertx.vertx();

    private static <T> T await(Future<T> future) throws Exception {
        return future.toCompletionStage()
                .toCompletableFuture()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    @AfterEach
    void end() throws Exception {
        await(vertx.close());
    }

    @Test
    void with_tls_only_this_host_gets_the_cookie_and_only_with_tls(@TempDir Path directory)
            throws Exception {
        Duration day = Duration.ofDays(1);
        var files = new KeyFiles(directory.resolve("m.crt"), directory.resolve("m.key"));
        var profile = new CertificateProfile("m", List.of("localhost"), true, day);
        PemFiles.write(
                files,
                CertificateAuthority.create("CA", day, Clock.systemUTC()).issue(profile),
                false);
        var certificate =
                new PemKeyCertOptions()
                        .setCertPath(files.certificate().toString())
                        .setKeyPath(files.key().toString());
        var options =
                new HttpServerOptions()
                        .setSslHandshakeTimeout(HANDSHAKE_SECONDS)
                        .setSsl(true)
                        .setKeyCertOptions(certificate);
        var server =
                vertx.createHttpServer(options)
                        .requestHandler(
                                request -> {
                                    SessionCookie.give(request, "new");
                                    String cookie = request.response().headers().get("Set-Cookie");
                                    request.response()
                                            .end(SessionCookie.token(request) + " " + cookie);
                                });
        int port = await(server.listen(0, "localhost")).actualPort();

        // "OLD", which the mask of three blanks turns into "old".
        String cookies =
                "metastore-%d=QUFB; __Host-metastore=QUFB; __Host-metastore-%1$d=T0xE"
                        .formatted(port);

        String answer =
                await(
                        vertx.createHttpClient(
                                        new HttpClientOptions()
                                                .setSslHandshakeTimeout(HANDSHAKE_SECONDS)
                                                .setSsl(true)
                                                .setTrustAll(true))
                                .request(HttpMethod.GET, port, "localhost", "/")
                                .compose(
                                        request ->
                                                request.putHeader("Metastore-Console", "ICAg")
                                                        .putHeader("Cookie", cookies)
                                                        .send()
                                                        .compose(HttpClientResponse::body)
                                                        .map(Buffer::toString)));

        assertThat(answer)
                .matches(
                        "old __Host-metastore-"
                                + port
                                + "=[\\w-]{4}; Path=/; HttpOnly; SameSite=Strict; Secure");
    }
}
