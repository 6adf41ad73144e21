package io.metastore.tests.http;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.Ports;
import io.metastore.tests.cluster.Cluster;
import io.metastore.tests.cluster.Launcher;
import io.metastore.tests.cluster.Product;
import io.metastore.tests.junit.OnCluster;
import java.io.IOException;
import java.io.InputStream;
import java.net.InetAddress;
import java.net.Socket;
import java.net.SocketTimeoutException;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The address that serves only metrics and health. */
@OnCluster(members = 1, products = Product.METASTORE)
@Tag("real-time")
final class MetricsAddressIT {
    private static final int START_MILLIS_MAX = 3_000;
    private static final byte[] REQUEST =
            "GET /livez HTTP/1.1\r\nHost: m\r\n\r\n".getBytes(StandardCharsets.US_ASCII);

    private final Launcher launcher;

    MetricsAddressIT(Launcher launcher) {
        this.launcher = launcher;
    }

    @Test
    void a_connection_with_a_request_stays_open() throws IOException {
        int port = Ports.next();
        try (Cluster cluster =
                        launcher.start(
                                "--listen-metrics-urls",
                                "http://127.0.0.1:" + port,
                                "--connection-start-timeout",
                                START_MILLIS_MAX + "ms");
                Socket probe = new Socket(InetAddress.getLoopbackAddress(), port)) {
            probe.getOutputStream().write(REQUEST);
            probe.setSoTimeout(START_MILLIS_MAX + 1_000);
            InputStream answer = probe.getInputStream();

            // A closed connection would end the response.
            assertThatThrownBy(answer::readAllBytes).isInstanceOf(SocketTimeoutException.class);
            assertThat(cluster.member(0).log().sinceMark()).doesNotContain("no request in time");
        }
    }
}
