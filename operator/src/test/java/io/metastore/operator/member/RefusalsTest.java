package io.metastore.operator.member;

import static org.assertj.core.api.Assertions.assertThat;

import com.sun.net.httpserver.HttpServer;
import io.metastore.api.MemberTrouble;
import io.metastore.api.TroubleCause;
import io.metastore.api.etcdserverpb.StatusResponse;
import io.metastore.operator.plan.Refusal;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.URI;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.EnumSource;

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
        "not ready: in other words (cause=commit), 0, WritesStuck"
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
                .extracting(MemberTrouble::text)
                .containsExactly("its disk has not finished a write for 45 s");
    }

    @ParameterizedTest
    @EnumSource(TroubleCause.class)
    void the_cause_of_a_trouble_counts_and_not_its_words(TroubleCause cause) {
        var trouble = new MemberTrouble(cause, "its timer has been blocked for 9 s");

        assertThat(
                        Refusals.troubles(
                                StatusResponse.newBuilder().addErrors(trouble.entry()).build()))
                .containsExactly(trouble);
    }

    @Test
    @Tag("slow")
    void the_metrics_are_read_at_the_second_address_of_a_name(@TempDir Path directory)
            throws Exception {
        Path hosts =
                Files.writeString(
                        directory.resolve("hosts"), "127.0.0.2 two.test\n127.0.0.1 two.test\n");
        var command =
                new ProcessBuilder(
                        Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                        "-XX:TieredStopAtLevel=1",
                        "-Djdk.net.hosts.file=" + hosts,
                        "-cp",
                        System.getProperty("java.class.path"),
                        Program.class.getName());
        command.environment().clear();

        Process program = command.redirectErrorStream(true).start();
        String output = new String(program.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(program.waitFor()).as(output).isZero();
        assertThat(output).contains("DisksFull");
    }

    /** A process of its own, because Java chooses its hosts file once. */
    static final class Program {
        private Program() {}

        public static void main(String[] arguments) throws IOException {
            HttpServer server =
                    HttpServer.create(
                            new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.createContext(
                    "/",
                    exchange -> {
                        exchange.sendResponseHeaders(200, 0);
                        exchange.getResponseBody()
                                .write(
                                        "metastore_disk_cluster_level 1"
                                                .getBytes(StandardCharsets.UTF_8));
                        exchange.close();
                    });
            server.start();
            URI url = URI.create("http://two.test:" + server.getAddress().getPort() + "/metrics");
            var status = StatusResponse.newBuilder().setLeader(7);
            status.getHeaderBuilder().setMemberId(7);
            try {
                System.out.println(Refusals.of(status.build(), url));
            } finally {
                server.stop(0);
            }
        }
    }
}
