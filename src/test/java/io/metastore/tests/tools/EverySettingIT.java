package io.metastore.tests.tools;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Ports;
import io.metastore.tests.client.Await;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A member starts with all documented settings at once, from each source of settings. */
@Tag("operations")
final class EverySettingIT {
    private static final Duration START_MAX = Duration.ofSeconds(120);

    @TempDir private Path directory;
    private Map<String, String> settings = Map.of();

    @BeforeEach
    void everySettingWithAnAddressOfItsOwn() throws IOException {
        settings = new TreeMap<>(DocumentedSettings.all());
        assertThat(settings).hasSizeGreaterThan(70);
        // These settings replace or hide others that are also given.
        List.of("id", "cluster", "port", "grpc-addr", "rocksdb", "config-file", "discovery-srv")
                .forEach(settings::remove);
        List<String> urls = urls(5);
        settings.put("name", "every");
        settings.put("data-dir", directory.resolve("data").toString());
        // Log rotation is on and needs a file.
        settings.put("log-outputs", "stderr," + directory.resolve("every.log"));
        settings.put("audit-log", directory.resolve("audit.log").toString());
        settings.put("proxy-protocol-from", "127.0.0.1");
        settings.put("wal-dir", directory.resolve("log").toString());
        settings.put("listen-client-urls", urls.get(0));
        settings.put("advertise-client-urls", urls.get(0));
        settings.put("listen-peer-urls", urls.get(1));
        settings.put("initial-advertise-peer-urls", urls.get(1));
        settings.put("initial-cluster", "every=" + urls.get(1));
        settings.put("listen-metrics-urls", urls.get(2));
        settings.put("listen-client-http-urls", urls.get(3));
        settings.put("distributed-tracing-address", urls.get(4));
    }

    private static List<String> urls(int count) {
        return Stream.generate(() -> "http://127.0.0.1:" + Ports.next()).limit(count).toList();
    }

    private void serves(Map<String, String> environment, String... flags) {
        List<String> arguments = new ArrayList<>(List.of("server"));
        arguments.addAll(List.of(flags));
        try (RunningTool member =
                RunningTool.start(directory, environment, arguments.toArray(String[]::new))) {
            Await.until(
                    "the member serves:\n" + member.err(),
                    START_MAX,
                    () -> {
                        assertThat(member.isAlive()).as(member.err()).isTrue();
                        return member.err().contains("ready to serve client requests");
                    });
        }
    }

    @Test
    void by_flag() {
        serves(
                Map.of(),
                settings.entrySet().stream()
                        .map(setting -> "--" + setting.getKey() + "=" + setting.getValue())
                        .toArray(String[]::new));
    }

    @Test
    void by_variable() {
        serves(
                settings.entrySet().stream()
                        .collect(
                                Collectors.toMap(
                                        setting -> variable(setting.getKey()),
                                        Map.Entry::getValue)));
    }

    @Test
    void by_file() throws IOException {
        Path file = directory.resolve("settings.yaml");
        Files.write(
                file,
                settings.entrySet().stream()
                        .map(setting -> setting.getKey() + ": '" + setting.getValue() + "'")
                        .toList());
        serves(Map.of(), "--config-file", file.toString());
    }

    private static String variable(String setting) {
        return "METASTORE_" + setting.toUpperCase(Locale.ROOT).replace('-', '_');
    }
}
