package io.metastore.app.sources;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.app.config.NodeConfig;
import io.metastore.settings.ExperimentalNames;
import io.metastore.settings.Setting;
import io.metastore.settings.SettingsTable;
import io.metastore.settings.ValueType;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ExperimentalSettingsTest {
    @TempDir private Path directory;

    @Test
    void the_flags_of_kubeadm_work_with_a_warning() {
        ServerSettings settings =
                Resolving.settings(
                        Map.of(),
                        "--experimental-initial-corrupt-check=true",
                        "--experimental-watch-progress-notify-interval=5s");

        assertThat(settings.node())
                .isEqualTo(
                        Resolving.flags(
                                "--feature-gates=InitialCorruptCheck=true",
                                "--watch-progress-notify-interval=5s"));
        assertThat(settings.warnings())
                .containsExactly(
                        "experimental-initial-corrupt-check (from flag"
                                + " --experimental-initial-corrupt-check) is deprecated; use"
                                + " feature-gates=InitialCorruptCheck=true",
                        "experimental-watch-progress-notify-interval (from flag"
                                + " --experimental-watch-progress-notify-interval) is deprecated;"
                                + " use watch-progress-notify-interval");
    }

    @Test
    void each_works_as_its_successor_by_flag_variable_and_file() throws IOException {
        for (Setting<?> old : SettingsTable.experimental()) {
            Setting<?> successor = ExperimentalNames.successor(old.name());
            String value =
                    SettingSamples.of(old.type() instanceof ValueType.Flag ? old : successor);
            String gate = ExperimentalNames.gate(old.name()).map(name -> name + "=").orElse("");
            NodeConfig expected = Resolving.flags("--" + successor.name() + "=" + gate + value);
            Path file = Files.writeString(directory.resolve("file"), old.name() + ": " + value);

            assertThat(Resolving.flags("--" + old.name() + "=" + value)).isEqualTo(expected);
            assertThat(Resolving.settings(Map.of(old.variable("ETCD_"), value)).node())
                    .isEqualTo(expected);
            assertThat(Resolving.flags("--config-file", file.toString())).isEqualTo(expected);
        }
    }

    @Test
    void gates_add_up_and_a_successor_wins() {
        NodeConfig node =
                Resolving.flags(
                        "--feature-gates=CompactHashCheck=false",
                        "--experimental-compact-hash-check-enabled",
                        "--experimental-initial-corrupt-check",
                        "--corrupt-check-time=1h",
                        "--experimental-corrupt-check-time=2h");

        assertThat(node)
                .isEqualTo(
                        Resolving.flags(
                                "--feature-gates=InitialCorruptCheck=true,CompactHashCheck=false",
                                "--corrupt-check-time=1h"));
    }

    @Test
    void zero_means_the_default() {
        assertThat(
                        Resolving.flags(
                                "--experimental-compaction-batch-limit=0",
                                "--experimental-watch-progress-notify-interval=0s"))
                .isEqualTo(Resolving.flags());
    }
}
