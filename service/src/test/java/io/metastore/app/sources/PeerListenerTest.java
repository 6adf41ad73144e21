package io.metastore.app.sources;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PeerListenerTest {
    /** The variables that {@code member add} prints. */
    private static ServerSettings added(String peerUrl, String... flags) {
        return Resolving.settings(
                Map.of(
                        "ETCD_NAME",
                        "b",
                        "ETCD_INITIAL_CLUSTER",
                        "a=http://127.0.0.1:1,b=" + peerUrl,
                        "ETCD_INITIAL_ADVERTISE_PEER_URLS",
                        peerUrl,
                        "ETCD_INITIAL_CLUSTER_STATE",
                        "existing"),
                flags);
    }

    @ParameterizedTest
    @CsvSource({
        "http://127.0.0.1:22380, http://127.0.0.1:22380",
        "http://localhost:22380, http://localhost:22380",
        "http://192.0.2.1:22380, http://0.0.0.0:22380",
        "http://b.example:22380, http://0.0.0.0:22380"
    })
    void a_member_listens_where_the_others_were_told_to_find_it(String peerUrl, String listens) {
        ServerSettings settings = added(peerUrl);

        assertThat(settings.node().urls().listenPeer()).hasToString("[" + listens + "]");
        assertThat(settings.warnings()).isEmpty();
    }

    @Test
    void a_member_that_listens_elsewhere_says_so() {
        var settings =
                added("http://127.0.0.1:22380", "--listen-peer-urls", "http://127.0.0.1:2380");

        assertThat(settings.warnings())
                .containsExactly(
                        "other members connect to http://127.0.0.1:22380 (from"
                                + " environment variable ETCD_INITIAL_ADVERTISE_PEER_URLS), but"
                                + " this one listens on http://127.0.0.1:2380 (from flag"
                                + " --listen-peer-urls); they cannot reach it"
                                + " unless something forwards the port");
    }
}
