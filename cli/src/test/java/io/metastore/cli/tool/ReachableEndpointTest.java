package io.metastore.cli.tool;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Ports;
import io.metastore.api.etcdserverpb.Member;
import java.io.IOException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class ReachableEndpointTest {
    @ParameterizedTest
    @CsvSource({"http, false, true", "http, true, false", "https, false, false"})
    void a_later_url_is_used_unless_it_is_shared_or_drops_tls(
            String firstScheme, boolean shared, boolean used) throws IOException {
        try (var server = new ServerSocket(0, 1, InetAddress.getLoopbackAddress())) {
            String closed = firstScheme + "://127.0.0.1:" + Ports.next();
            String open = "http://127.0.0.1:" + server.getLocalPort();
            Member member =
                    Member.newBuilder().setID(1).addClientURLs(closed).addClientURLs(open).build();
            Member other = Member.newBuilder().setID(2).addClientURLs(open).build();

            assertThat(
                            Endpoint.reachable(
                                    member, shared ? List.of(member, other) : List.of(member)))
                    .hasToString(used ? open : closed);
        }
    }
}
