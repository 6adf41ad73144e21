package io.metastore.http;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.net.InetAddress;
import java.net.Socket;
import java.nio.charset.StandardCharsets;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** What is in the body of one request is never taken for another. */
final class TransferEncodingTest {
    private static final int PATIENCE_MILLIS = 120_000;
    private static final String HIDDEN = "GET /hidden HTTP/1.1\r\nHost: h\r\n\r\n";

    private final Queue<String> served = new ConcurrentLinkedQueue<>();
    private HttpFixture http;

    @BeforeEach
    void start() throws Exception {
        http =
                new HttpFixture(
                        router -> {
                            router.route().handler(new TransferEncodingHandler());
                            router.route()
                                    .handler(
                                            routing -> {
                                                served.add(routing.request().path());
                                                routing.end();
                                            });
                        });
    }

    @AfterEach
    void stop() {
        http.close();
    }

    @ParameterizedTest
    @CsvSource({
        "1.1,xchunked,400",
        "1.1,identity,400",
        "1.1,'',400",
        "1.1,'gzip, chunked',501",
        "1.0,chunked,400",
    })
    void a_body_without_a_known_end_is_refused(String version, String encoding, int status)
            throws IOException {
        try (Socket socket = new Socket(InetAddress.getLoopbackAddress(), http.port())) {
            socket.setSoTimeout(PATIENCE_MILLIS);
            String request =
                    "POST /open HTTP/%s\r\nHost: h\r\nTransfer-Encoding: %s\r\n\r\n"
                            .formatted(version, encoding);
            String body = encoding.endsWith(", chunked") ? "0\r\n\r\n" + HIDDEN : HIDDEN;
            socket.getOutputStream().write((request + body).getBytes(StandardCharsets.US_ASCII));
            String answers =
                    new String(socket.getInputStream().readAllBytes(), StandardCharsets.US_ASCII);
            assertThat(answers).startsWith("HTTP/" + version + " " + status + " ");
        }
        assertThat(served).isEmpty();
    }
}
