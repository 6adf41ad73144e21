package io.metastore.cli.command;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.address.FakeNameServer;
import io.metastore.cli.flags.Arguments;
import io.metastore.cli.tool.Endpoint;
import java.io.IOException;
import java.util.List;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A name server that knows one member with TLS and one without. */
final class DiscoveryTest {
    private FakeNameServer server;

    @BeforeEach
    void start() throws IOException {
        server = new FakeNameServer();
        server.put("_etcd-client-ssl._tcp.known.test", "m1.known.test:2379");
        server.put("_etcd-client._tcp.known.test", "m1.known.test:2379");
    }

    @AfterEach
    void stop() {
        server.close();
    }

    private static String endpoints(String... flags) {
        return resolved(flags).text("endpoints");
    }

    private static Arguments resolved(String... flags) {
        return Discovery.resolved(Arguments.parse(List.of(flags), Command.globalFlags()));
    }

    /** Otherwise, make-mirror would write into the cluster that it reads. */
    @Test
    void a_command_can_choose_another_endpoint() {
        Arguments other = resolved("--discovery-srv=known.test").with("endpoints", "http://b:1");
        assertThat(Client.options(other).endpoints()).containsExactly(Endpoint.parse("http://b:1"));
        assertThat(Discovery.resolved(other).text("endpoints")).isEqualTo("http://b:1");
    }

    @Test
    void members_are_found_by_their_records() {
        assertThat(endpoints("--discovery-srv=known.test"))
                .isEqualTo("https://m1.known.test:2379,http://m1.known.test:2379");
        assertThat(endpoints("--discovery-srv=known.test", "--insecure-discovery=false"))
                .isEqualTo("https://m1.known.test:2379");
        assertThat(endpoints("--endpoints=a:1")).isEqualTo("a:1");
    }

    @Test
    void a_domain_without_records_is_an_error() {
        assertThatThrownBy(() -> endpoints("--discovery-srv=unknown.test"))
                .hasMessageContaining("lookup _etcd-client-ssl._tcp.unknown.test: ");
    }
}
