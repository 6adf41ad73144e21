package io.metastore.cli.tool.snapshot;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatIOException;

import java.nio.file.Path;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class FilePlaceTest {
    @Test
    void a_snapshot_that_exceeds_the_disk_is_refused_before_any_write(@TempDir Path directory) {
        var place = new FilePlace(directory.resolve("backup.db"));
        long bytes = directory.toFile().getTotalSpace() + 1;

        assertThatIOException()
                .isThrownBy(() -> place.write(bytes))
                .withMessageMatching("the snapshot takes .+, and .+ are free.*");
        assertThat(directory).isEmptyDirectory();
    }
}
