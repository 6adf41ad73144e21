package io.metastore.peer;

import static io.metastore.peer.TestPeers.CLUSTER;
import static io.metastore.peer.TestPeers.ECHO;
import static io.metastore.peer.TestPeers.ONE;
import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Ports;
import io.metastore.address.PeerAddress;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import org.junit.jupiter.api.Test;

/** A member with several peer URLs, of which some lead nowhere. */
@SuppressWarnings("try") // a listener only has to be open
final class SeveralAddressesTest {
    private final List<Runnable> hangingLookups = new CopyOnWriteArrayList<>();

    private static PeerAddress url(int port) {
        return new PeerAddress("127.0.0.1", port, false);
    }

    private PeerTransport transport(PeerAddress... urls) {
        return new PeerTransport(
                TestPeers.settings(CLUSTER, ONE), id -> List.of(urls), hangingLookups::add);
    }

    private static PeerListener listener(int port) throws IOException {
        return TestPeers.listener(
                TestPeers.at(port),
                new RequestHandlers().on(ECHO, (sender, request, answer) -> answer.send(request)));
    }

    @Test
    void the_first_request_passes_a_hanging_name_a_closed_port_a_silent_one_and_missing_tls()
            throws IOException {
        int port = Ports.next();
        try (var silent = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PeerListener listener = listener(port);
                PeerTransport transport =
                        transport(
                                new PeerAddress("name.invalid", 1, false),
                                url(Ports.next()),
                                url(silent.getLocalPort()),
                                new PeerAddress("127.0.0.1", port, true),
                                url(port))) {
            assertThat(TestPeers.get(TestPeers.send(transport, ECHO, "x"))).isEqualTo("x");
        }
    }

    @Test
    void another_address_takes_over_from_the_one_in_use() throws IOException {
        int first = Ports.next();
        int second = Ports.next();
        try (PeerTransport transport = transport(url(first), url(second))) {
            for (int port : List.of(first, second, first)) {
                try (PeerListener listener = listener(port)) {
                    assertThat(TestPeers.answer(transport, "x")).isEqualTo("x");
                }
            }
        }
    }

    @Test
    void a_proxy_of_http_is_named_as_the_cause() throws IOException {
        try (var proxy = new ServerSocket(0, 1, InetAddress.getLoopbackAddress());
                PeerTransport transport = transport(url(proxy.getLocalPort()))) {
            var sent = TestPeers.send(transport, ECHO, "x");
            try (var socket = proxy.accept()) {
                socket.getOutputStream()
                        .write(
                                "HTTP/1.1 400 Bad Request\r\n\r\n"
                                        .getBytes(StandardCharsets.US_ASCII));

                assertThat(TestPeers.failure(sent)).hasMessageContaining("as plain TCP");
            }
        }
    }

    @Test
    void a_lasting_outage_logs_each_address_and_its_error_once() {
        var now = new AtomicLong();
        List<String> lines = new ArrayList<>();
        var log = new RefusalLog(now::get, line -> lines.add(line.message()));
        log.refused(Map.of("a", "not yet"));

        for (int round = 0; round < 3; round++) {
            now.addAndGet(TimeUnit.SECONDS.toNanos(5));
            log.refused(Map.of("a", "refused", "b", "no route"));
        }

        assertThat(lines)
                .containsExactlyInAnyOrder(
                        "no connection to the member at a: refused",
                        "no connection to the member at b: no route");
    }
}
