package io.metastore.operator.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.operator.plan.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class RefusalsTest {
    static {
        // The first server of a process reads this, and FakeApiServer is slow without it.
        System.setProperty("sun.net.httpserver.nodelay", "true");
    }

    @ParameterizedTest
    @CsvSource({
        "'', 0.0, None",
        "'', 1.0, DisksFull",
        "'', 2, DisksFull",
        "memberID:7 alarm:NOSPACE, 0, NoSpace",
        "not ready: no majority has stored a write for 12 s, 0, WritesStuck"
    })
    void the_status_and_the_metrics_of_the_leader_tell_why_writes_fail(
            String error, String level, Refusal expected) throws IOException {
        var status = StatusResponse.newBuilder().setLeader(7).addErrors(error);
        status.getHeaderBuilder().setMemberId(7);
        String page = "metastore_disk_level 1.0\nmetastore_disk_cluster_level " + level + "\n";
        HttpServer server =
                HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        server.createContext(
                "/",
                exchange -> {
                    exchange.sendResponseHeaders(200, 0);
                    exchange.getResponseBody().write(page.getBytes(StandardCharsets.UTF_8));
                    exchange.close();
                });
        server.start();
        try {
            URI metrics =
                    URI.create("http://127.0.0.1:" + server.getAddress().getPort() + "/metrics");

            assertThat(Refusals.of(status.build(), metrics)).isEqualTo(expected);
        } finally {
            server.stop(0);
        }
    }

    @Test
    void an_alarm_is_no_trouble_of_a_member() {
        var status =
                StatusResponse.newBuilder()
                        .addErrors("memberID:7 alarm:NOSPACE")
                        .addErrors("not ready: its disk has not finished a write for 45 s");

        assertThat(Refusals.troubles(status.build()))
                .containsExactly("its disk has not finished a write for 45 s");
    }
}
