package io.metastore.disk;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** The syncs that let a replaced file outlast a power failure. */
final class DurableFilesTest {
    @TempDir private Path directory;

    @Test
    void a_replacement_syncs_its_content_and_then_its_name() throws IOException {
        Path file = Files.write(directory.resolve("file"), new byte[] {1});

        List<Path> synced = Syncs.in(directory, () -> DurableFiles.replace(file, new byte[] {2}));

        assertThat(synced).containsExactly(directory.resolve("file.new"), directory);
        assertThat(file).hasBinaryContent(new byte[] {2});
    }
}
