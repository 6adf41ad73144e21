package io.metastore.datadir;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.disk.Modes;
import io.metastore.raft.jraft.storage.DataDirectory;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

class PrivateDirectoriesTest {
    @TempDir private Path root;

    private List<String> prepare(String wal) {
        return PrivateDirectories.prepare(
                root.resolve("d"), root.resolve(wal), root.resolve("d/member/state"));
    }

    private Path existing(String name, String mode) throws IOException {
        return Modes.set(Files.createDirectories(root.resolve(name)), mode);
    }

    private List<String> modes(String... names) {
        return List.of(names).stream().map(root::resolve).map(Modes::of).toList();
    }

    @Test
    void new_directories_are_for_their_owner() {
        assertThat(prepare("w")).isEmpty();
        assertThat(modes("d", "d/member", "w")).containsOnly("700");
    }

    @ParameterizedTest
    @CsvSource({"755, 700, 1", "2775, 2770, 1", "750, 750, 0", "700, 700, 0"})
    void existing_data_is_closed_to_others_but_not_to_a_group_that_shares_it(
            String before, String after, int warnings) throws IOException {
        existing("d/member", before);
        existing("d", "755");
        assertThat(prepare("d/member")).hasSize(warnings);
        assertThat(modes("d", "d/member")).containsExactly("755", after);
    }

    @Test
    void a_volume_for_the_log_keeps_its_mode_and_shows_no_data() throws IOException {
        Path volume = existing("w", "777");
        prepare("w");
        new DataDirectory(volume).open();
        assertThat(modes("w", "w/log", "w/snapshot")).containsExactly("777", "700", "700");

        existing("w/log", "755");
        existing("w/snapshot", "755");
        prepare("w");
        assertThat(modes("w", "w/log", "w/snapshot")).containsExactly("777", "700", "700");
    }
}
