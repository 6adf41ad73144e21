package io.metastore.app.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Damage;
import io.metastore.settings.SettingException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import java.util.Random;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

final class ConfigFileFuzzTest {
    private static final byte[] FILE =
            """
            name: &n x
            data-dir: "d"
            snapshot-count: 0x10
            election-timeout: 1000
            initial-cluster: x=http://localhost:2380
            log-outputs: [stdout]
            grpc-keepalive-interval: 3000000000
            client-transport-security: {client-cert-auth: false}
            ? cors
            : *n
            """
                    .getBytes(StandardCharsets.UTF_8);

    @TempDir private Path directory;

    @Test
    @Tag("seeded")
    void any_file_is_read_or_refused_with_a_message(TestInfo test) {
        Path file = directory.resolve("file");
        Damage.seeds(test)
                .forEach(
                        seed -> {
                            Files.write(file, Damage.to(FILE, new Random(seed)));
                            try {
                                Resolving.settings(
                                        Map.of("METASTORE_CONFIG_FILE", file.toString()));
                            } catch (SettingException e) {
                                assertThat(e).hasMessageNotContaining("null");
                            }
                        });
    }
}
