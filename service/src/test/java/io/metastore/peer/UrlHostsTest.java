package io.metastore.peer;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.address.UrlHosts;
import io.metastore.cli.tool.Endpoint;
import io.metastore.member.PeerUrls;
import io.metastore.raft.Peer;
import java.net.URI;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class UrlHostsTest {
    @ParameterizedTest
    @CsvSource({
        "http://etcd_a:2379, etcd_a, 2379",
        "https://stack_etcd.1.9xyz:1/, stack_etcd.1.9xyz, 1",
        "http://etcd_a, etcd_a, -1",
        "http://[::1]:1, [::1], 1",
        "http://10.0.0.256:1, '', -1",
        "http://a_b..c:1, '', -1",
        "http://user@a_b:1, '', -1",
        "http://a_b:x, '', -1",
        "unix:///tmp/a, '', -1"
    })
    void names_that_docker_makes_are_hosts(String url, String host, int port) {
        assertThat(UrlHosts.host(URI.create(url))).isEqualTo(host);
        assertThat(UrlHosts.port(URI.create(url))).isEqualTo(port);
    }

    @Test
    void members_and_commands_accept_an_underscore() {
        String url = "https://etcd_a:2380";

        assertThat(PeerUrls.checked(List.of(url))).containsExactly(url);
        assertThat(Peer.at(1, url)).isEqualTo(new Peer(1, "etcd_a", 2380, true));
        assertThat(Endpoint.parse("etcd_a:2379")).isEqualTo(new Endpoint("", "etcd_a", 2379));
    }
}
