package io.metastore.app.sources;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class IgnoredSettingsTest {
    @TempDir private Path directory;
    private String fileFlag;

    @BeforeEach
    void writeFile() throws IOException {
        String text = "name: m1\ndata-dir: " + directory.resolve("own");
        fileFlag = "--config-file=" + Files.writeString(directory.resolve("m1.yaml"), text);
    }

    private Path withData(String name) throws IOException {
        Path member = Files.createDirectories(directory.resolve(name).resolve("member"));
        Files.createFile(member.resolve("cluster"));
        Files.createFile(member.resolve("vote"));
        return directory.resolve(name);
    }

    @Test
    void all_that_differs_from_the_file_is_named_even_if_it_is_invalid() {
        var settings =
                SettingsResolver.resolve(
                        List.of(fileFlag, "--name=m1", "--force-new-cluster"),
                        Map.of(
                                "ETCD_SNAPSHOT_COUNT",
                                "many",
                                "METASTORE_PORT",
                                "tcp://10.0.0.1:2379"),
                        Map.of("metastore.storage", "paper"));

        assertThat(settings.warnings())
                .singleElement()
                .asString()
                .startsWith(
                        "ignoring environment variable ETCD_SNAPSHOT_COUNT, flag --force-new-cluster, system property metastore.storage: ");
    }

    @Test
    void no_member_begins_empty_while_an_ignored_directory_has_data() throws IOException {
        Path restored = withData("restored");

        assertThatThrownBy(() -> Resolving.flags(fileFlag, "--data-dir=" + restored))
                .hasMessageContainingAll("flag --data-dir is ignored", "\"data-dir: " + restored);
        assertThatThrownBy(
                        () -> Resolving.flags(fileFlag, "--wal-dir=" + restored.resolve("member")))
                .hasMessageContaining("flag --wal-dir is ignored");
        assertThatThrownBy(
                        () ->
                                Resolving.settings(
                                        Map.of("ETCD_DATA_DIR", restored.toString()), fileFlag))
                .hasMessageContaining("ETCD_DATA_DIR is ignored");
    }

    @Test
    void a_member_starts_if_the_ignored_directory_is_empty_or_its_own_has_data()
            throws IOException {
        String flag = "--data-dir=" + directory.resolve("other");
        assertThat(Resolving.settings(Map.of(), fileFlag, flag).warnings()).hasSize(1);

        withData("other");
        withData("own");
        assertThat(Resolving.settings(Map.of(), fileFlag, flag).warnings()).hasSize(1);
    }
}
