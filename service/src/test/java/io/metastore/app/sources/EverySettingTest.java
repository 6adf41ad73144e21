package io.metastore.app.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.app.config.NodeConfig;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingException;
import io.metastore.settings.SettingStatus;
import io.metastore.settings.SettingsTable;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Each setting alone, in each way to give it, has the same effect. */
class EverySettingTest {
    /** Settings that need another one beside them. */
    private static final Map<String, List<String>> COMPANIONS =
            Map.of(
                    "id", List.of("cluster"),
                    "enable-log-rotation", List.of("log-outputs"),
                    "listen-client-urls", List.of("advertise-client-urls"),
                    "cert-file", List.of("key-file"),
                    "key-file", List.of("cert-file"),
                    "client-cert-file", List.of("client-key-file"),
                    "client-key-file", List.of("client-cert-file"));

    @TempDir private Path directory;

    static Stream<Setting<?>> accepted() {
        return SettingsTable.all().stream()
                .filter(setting -> setting.status() != SettingStatus.BLOCKED)
                .filter(
                        setting ->
                                !Set.of("config-file", "initial-cluster").contains(setting.name()));
    }

    static Stream<Setting<?>> blocked() {
        return SettingsTable.all().stream()
                .filter(setting -> setting.status() == SettingStatus.BLOCKED);
    }

    @ParameterizedTest
    @MethodSource("accepted")
    @Tag("slow")
    void a_member_takes_each_setting_by_flag_variable_and_file(Setting<?> setting)
            throws IOException {
        List<Setting<?>> given =
                Stream.<Setting<?>>concat(
                                Stream.of(setting),
                                COMPANIONS.getOrDefault(setting.name(), List.of()).stream()
                                        .map(name -> SettingsTable.find(name).orElseThrow()))
                        .toList();

        NodeConfig byFlag =
                Resolving.flags(given.stream().map(EverySettingTest::flag).toArray(String[]::new));

        assertThat(Resolving.settings(variables(given, "METASTORE_")).node()).isEqualTo(byFlag);
        if (!setting.own()) {
            assertThat(Resolving.settings(variables(given, "ETCD_")).node()).isEqualTo(byFlag);
        }
        assertThat(Resolving.settings(Map.of(), "--config-file", file(given)).node())
                .isEqualTo(byFlag);
    }

    @ParameterizedTest
    @MethodSource("blocked")
    void what_cannot_be_ignored_is_refused_by_name(Setting<?> setting) {
        assertThatThrownBy(() -> Resolving.settings(Map.of(), flag(setting)))
                .isInstanceOf(SettingException.class)
                .hasMessageContaining(setting.name() + " (from flag --" + setting.name() + ")");
    }

    private static String flag(Setting<?> setting) {
        return "--" + setting.name() + "=" + SettingSamples.of(setting);
    }

    private static Map<String, String> variables(List<Setting<?>> settings, String prefix) {
        return settings.stream()
                .collect(
                        java.util.stream.Collectors.toMap(
                                setting -> setting.variable(prefix), SettingSamples::of));
    }

    private String file(List<Setting<?>> settings) throws IOException {
        Path file = directory.resolve("settings.yaml");
        Files.write(
                file,
                settings.stream()
                        .map(each -> "%s: '%s'".formatted(each.name(), SettingSamples.of(each)))
                        .toList());
        return file.toString();
    }
}
