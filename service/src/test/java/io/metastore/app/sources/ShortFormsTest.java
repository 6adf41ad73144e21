package io.metastore.app.sources;

import static io.metastore.settings.LimitFlags.MAX_REQUEST_BYTES;
import static io.metastore.settings.LimitFlags.QUOTA_BACKEND_BYTES;
import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.app.config.NodeConfig;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class ShortFormsTest {
    private static final String CASES =
            """
            --port 5 | default | [http://localhost:5] | [http://localhost:5] | [http://localhost:2380]
            --grpc-addr :5 | default | [http://0.0.0.0:5] | [http://localhost:5] | [http://localhost:2380]
            --grpc-addr 127.0.0.1:5 --port 5 | default | [http://127.0.0.1:5] | [http://127.0.0.1:5] | [http://localhost:2380]
            --grpc-addr :5 --port 6 | default | [http://0.0.0.0:5, http://localhost:6] | [http://localhost:5] | [http://localhost:2380]
            --cluster http://10.0.0.1:7 | node1 | [http://localhost:2379] | [http://localhost:2379] | [http://localhost:7]
            --id 2 --cluster http://a:7,http://b:8 --grpc-addr :5 | node2 | [http://0.0.0.0:5] | [http://b:5] | [http://0.0.0.0:8]
            --id 1 --cluster http://a:7,http://b:8 --listen-peer-urls http://127.0.0.1:7 | node1 | [http://localhost:2379] | [http://localhost:2379] | [http://127.0.0.1:7]
            --id 2 --cluster https://a:7,https://b:8 --port 5 --cert-file c --key-file k --peer-cert-file c --peer-key-file k | node2 | [https://localhost:5] | [https://localhost:5] | [https://0.0.0.0:8]
            --id 2 --cluster http://a_1:7,http://a_2:8 --grpc-addr :5 | node2 | [http://0.0.0.0:5] | [http://a_2:5] | [http://0.0.0.0:8]
            --initial-advertise-peer-urls https://a_1:7 --peer-auto-tls | default | [http://localhost:2379] | [http://localhost:2379] | [https://localhost:7]
            --grpc-addr :5 --auto-tls | default | [https://0.0.0.0:5] | [https://localhost:5] | [http://localhost:2380]
            --port 5 --advertise-client-urls http://h:9 | default | [http://localhost:5] | [http://h:9] | [http://localhost:2380]
            """;

    @ParameterizedTest
    @CsvSource(textBlock = CASES, delimiter = '|')
    void short_forms_stand_for_names_and_urls(
            String flags, String name, String listen, String advertise, String listenPeer) {
        NodeConfig node = Resolving.flags(flags.split(" ", -1));

        assertThat(node.member().name()).isEqualTo(name);
        assertThat(node.urls().listenClient()).hasToString(listen);
        assertThat(node.urls().advertiseClient()).hasToString(advertise);
        assertThat(node.urls().listenPeer()).hasToString(listenPeer);
    }

    @Test
    void an_engine_sizes_and_days_have_short_forms() {
        NodeConfig node =
                Resolving.flags(
                        "--rocksdb",
                        "--quota-backend-bytes=8GB",
                        "--max-request-bytes=1.5MiB",
                        "--auto-compaction-retention=1d");

        assertThat(node.member().storage()).isEqualTo(NodeConfig.Storage.ROCKSDB);
        assertThat(node.values().get(QUOTA_BACKEND_BYTES)).isEqualTo(8_000_000_000L);
        assertThat(node.values().get(MAX_REQUEST_BYTES)).isEqualTo(1_572_864);
        assertThat(node.compaction())
                .isEqualTo(Resolving.flags("--auto-compaction-retention=24h").compaction());
        assertThatThrownBy(() -> Resolving.flags("--rocksdb", "--storage=memory"))
                .hasMessageContaining("cannot be combined");
    }
}
