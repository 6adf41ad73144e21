package io.metastore.app;

import static org.assertj.core.api.Assertions.assertThatCode;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.app.config.NodeConfig;
import io.metastore.app.config.NodeConfigMapping;
import io.metastore.raft.Peer;
import io.metastore.settings.SettingException;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class PeerSchemeCheckTest {
    private static final String PLAIN = "http://127.0.0.1:1";
    private static final String SECURE = "https://127.0.0.1:1";
    private static final Peer OTHER = new Peer(2, "127.0.0.1", 2, false);

    @TempDir private Path directory;

    /** The other member has TLS, so this one, without certificates, never connects to it. */
    private NodeConfig config(String listen, String advertise) {
        return NodeConfigMapping.from(
                Map.of(
                        "data-dir",
                        directory.toString(),
                        "peer-auto-tls",
                        "true",
                        "listen-peer-urls",
                        listen,
                        "initial-advertise-peer-urls",
                        advertise,
                        "initial-cluster",
                        "default=" + advertise + ",b=https://127.0.0.1:2"));
    }

    private static void check(NodeConfig config, List<Peer> stored, Peer... told) {
        PeerSchemeCheck.check(config, 1, stored, others -> List.of(told));
    }

    @Test
    void a_directory_of_a_cluster_without_tls_does_not_start_with_it() {
        MemberIdentity.of(config(PLAIN, PLAIN), Optional.empty());

        assertThatThrownBy(() -> MemberIdentity.of(config(SECURE, SECURE), Optional.empty()))
                .isInstanceOf(SettingException.class)
                .hasMessageContainingAll(
                        "is " + PLAIN + ", but it listens on " + SECURE,
                        "start it with http again",
                        "use another --data-dir");
    }

    @Test
    void the_others_may_know_a_newer_url() {
        List<Peer> stored = List.of(Peer.at(1, SECURE), OTHER);
        NodeConfig config = config(PLAIN, PLAIN);

        assertThatThrownBy(() -> check(config, stored, Peer.at(1, SECURE)))
                .hasMessageContaining("start it with https again");
        assertThatCode(() -> check(config, stored, Peer.at(1, SECURE), Peer.at(1, PLAIN)))
                .doesNotThrowAnyException();
    }

    @Test
    void a_member_starts_alone_with_both_schemes_or_behind_a_proxy() {
        assertThatCode(
                        () -> {
                            check(config(SECURE, SECURE), List.of(Peer.at(1, PLAIN)));
                            check(
                                    config("https://127.0.0.1:3," + PLAIN, SECURE),
                                    List.of(Peer.at(1, PLAIN), OTHER));
                            check(config(PLAIN, SECURE), List.of(Peer.at(1, SECURE), OTHER));
                        })
                .doesNotThrowAnyException();
    }
}
