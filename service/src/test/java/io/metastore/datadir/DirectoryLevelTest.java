package io.metastore.datadir;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import io.metastore.level.Level;
import io.metastore.member.Identity;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class DirectoryLevelTest {
    private ClusterFile file;

    @BeforeEach
    void start_once(@TempDir Path directory) {
        file = new ClusterFile(directory);
        file.write(Identity.derive("a", List.of(), Map.of("a", List.of("http://a:1")), "").owner());
    }

    @Test
    void a_level_outlasts_the_process_and_other_changes_of_the_file() {
        assertThat(new DirectoryLevel(file).current()).isEqualTo(Level.OLDEST.number());
        file.update(owner -> owner.setLayout(0));
        assertThat(new DirectoryLevel(file).current()).isZero();

        assertThat(new DirectoryLevel(file).raise(1)).isTrue();
        file.update(owner -> owner.setForcedNewCluster(true));

        assertThat(new DirectoryLevel(file).raise(0)).isFalse();
        assertThat(new DirectoryLevel(file).current()).isEqualTo(1);
    }

    @Test
    void a_program_refuses_a_directory_above_its_level() {
        new DirectoryLevel(file).raise(Level.HIGHEST.number() + 1);

        assertThatThrownBy(file::read).hasMessageContaining("was written by a newer MetaStore");
    }
}
