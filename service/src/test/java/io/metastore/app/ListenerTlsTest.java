package io.metastore.app;

import static java.nio.charset.StandardCharsets.US_ASCII;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.app.metrics.HandshakeMetrics;
import io.metastore.tls.KeyFiles;
import io.metastore.tls.TrustSettings;
import io.metastore.tls.issue.CertificateAuthority;
import io.metastore.tls.issue.CertificateProfile;
import io.metastore.tls.issue.PemFiles;
import io.metastore.tls.member.Certificates;
import io.metastore.tls.member.HandshakeThreads;
import io.metastore.tls.member.TestTls;
import io.micrometer.core.instrument.simple.SimpleMeterRegistry;
import io.netty.handler.ssl.JdkSslContext;
import io.netty.handler.ssl.SslContextBuilder;
import io.vertx.core.Vertx;
import io.vertx.core.buffer.Buffer;
import io.vertx.core.http.HttpClientOptions;
import io.vertx.core.http.HttpClientResponse;
import io.vertx.core.http.HttpMethod;
import io.vertx.core.http.HttpServer;
import io.vertx.core.http.HttpServerOptions;
import io.vertx.core.http.HttpVersion;
import io.vertx.core.net.PemTrustOptions;
import java.io.File;
import java.io.IOException;
import java.net.SocketTimeoutException;
import java.nio.channels.ClosedChannelException;
import java.nio.file.Path;
import java.time.Clock;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.Executor;
import java.util.concurrent.RejectedExecutionException;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import javax.net.ssl.SSLSocket;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

@Tag("real-time")
final class ListenerTlsTest {
    private static final long PATIENCE_SECONDS = 120;

    @TempDir private Path directory;

    private final Vertx vertx = Vertx.vertx();
    private final SimpleMeterRegistry registry = new SimpleMeterRegistry();
    private final HandshakeMetrics metrics = new HandshakeMetrics(registry, System::nanoTime);
    private Certificates certificates;
    private String root;

    @BeforeEach
    void issue() throws Exception {
        Duration day = Duration.ofDays(1);
        var authority = CertificateAuthority.create("CA", day, Clock.systemUTC());
        var files = new KeyFiles(directory.resolve("m.crt"), directory.resolve("m.key"));
        var profile = new CertificateProfile("m", List.of("localhost"), true, day);
        PemFiles.write(files, authority.issue(profile), false);
        PemFiles.write(directory.resolve("ca.crt"), authority.identity().chain());
        root = directory.resolve("ca.crt").toString();
        certificates = Certificates.open("clients", TestTls.of(files, TrustSettings.SYSTEM));
    }

    @AfterEach
    void end() throws Exception {
        certificates.close();
        await(vertx.close());
    }

    private static <T> T await(io.vertx.core.Future<T> future) throws Exception {
        return future.toCompletionStage()
                .toCompletableFuture()
                .get(PATIENCE_SECONDS, TimeUnit.SECONDS);
    }

    private int listen(Function<String, Executor> handshakes) throws Exception {
        var options = new HttpServerOptions().setHost("localhost").setPort(0);
        new ListenerTls(
                        certificates.serverContext(handshakes, metrics),
                        Set.of("TLSv1.2", "TLSv1.3"))
                .addTo(options);
        HttpServer server =
                vertx.createHttpServer(options)
                        .requestHandler(
                                request -> request.response().end(request.version().toString()));
        return await(server.listen()).actualPort();
    }

    private String get(int port, HttpVersion version) throws Exception {
        var options =
                new HttpClientOptions()
                        .setSsl(true)
                        .setUseAlpn(true)
                        .setProtocolVersion(version)
                        .setTrustOptions(new PemTrustOptions().addCertPath(root));
        return await(
                vertx.createHttpClient(options)
                        .request(HttpMethod.GET, port, "localhost", "/")
                        .compose(request -> request.send().compose(HttpClientResponse::body))
                        .map(Buffer::toString));
    }

    private double handshakes(String result) {
        return registry.get("metastore_client_tls_handshakes_total")
                .tag("result", result)
                .functionCounter()
                .count();
    }

    @ParameterizedTest
    @EnumSource(names = {"HTTP_1_1", "HTTP_2"})
    void clients_choose_the_version_of_http(HttpVersion version) throws Exception {
        int port = listen(new HandshakeThreads("handshakes", 10, metrics::refused));

        assertThat(get(port, version)).isEqualTo(version.toString());
        assertThat(handshakes("succeeded")).isEqualTo(1);
    }

    /** Without this, the connection would stay open until the time for its handshake is over. */
    @Test
    void a_connection_beyond_the_limit_is_closed_at_once() throws Exception {
        int port =
                listen(
                        address ->
                                step -> {
                                    throw new RejectedExecutionException("full");
                                });

        assertThatThrownBy(() -> get(port, HttpVersion.HTTP_2))
                .hasRootCauseInstanceOf(ClosedChannelException.class);
        assertThat(handshakes("succeeded")).isZero();
    }

    /** Otherwise, one connection could keep the threads for handshakes busy. */
    @Test
    void a_client_cannot_repeat_its_handshake() throws Exception {
        int port = listen(new HandshakeThreads("handshakes", 10, metrics::refused));
        var trust =
                (JdkSslContext) SslContextBuilder.forClient().trustManager(new File(root)).build();

        try (var socket =
                (SSLSocket) trust.context().getSocketFactory().createSocket("localhost", port)) {
            socket.setSoTimeout((int) TimeUnit.SECONDS.toMillis(PATIENCE_SECONDS));
            socket.setEnabledProtocols(new String[] {"TLSv1.2"});
            socket.startHandshake();

            socket.startHandshake();

            socket.getOutputStream().write("GET / HTTP/1.1\r\nHost: m\r\n\r\n".getBytes(US_ASCII));

            assertThatThrownBy(() -> socket.getInputStream().read())
                    .isInstanceOf(IOException.class)
                    .isNotInstanceOf(SocketTimeoutException.class);
        }
    }
}
