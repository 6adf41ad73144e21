package io.metastore.surface;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;

final class SurfaceTest {
    private static final Path REPOSITORY = Path.of("..");
    private static final Path RELEASES = REPOSITORY.resolve("src/test/releases");

    @Test
    void everything_of_the_last_release_is_still_there() throws IOException {
        Surface release = Surface.parse(Files.readString(RELEASES.resolve("surface.txt")));
        List<String> harmless =
                Files.readAllLines(RELEASES.resolve("surface-exceptions.txt")).stream()
                        .filter(line -> !line.isBlank() && !line.startsWith("#"))
                        .toList();

        assertThat(ProgramSurface.of(REPOSITORY).breaks(release))
                .as("what differs from the last release; see src/test/README.md")
                .containsExactlyInAnyOrderElementsOf(harmless);
    }

    @Test
    void list_is_that_of_the_last_release() throws IOException {
        List<String> commits = Files.readAllLines(RELEASES.resolve("commits.txt"));

        assertThat(Files.readAllLines(RELEASES.resolve("surface.txt")).get(0))
                .as("record the list with src/test/tools/record-surface.sh")
                .contains(commits.get(commits.size() - 1));
    }
}
