package io.metastore.copy.simulation;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.Seeds;
import io.metastore.disk.DirectoryTree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInfo;
import org.junit.jupiter.api.io.TempDir;

/**
 * The real agent, follower and restore after accidents. {@code -Dcareless.seeds=N} sets the number
 * of lives.
 */
@Tag("careless-copies")
@Tag("slow")
class CarelessLifeTest {
    @TempDir private Path directory;

    @Test
    @Tag("seeded")
    void copies_outlast_a_careless_administrator(TestInfo test) {
        Seeds seeds = Seeds.of(test, Integer.getInteger("careless.seeds", 24)).few(2);

        List<Set<String>> lives =
                seeds.map(
                        seed -> {
                            Path own = Files.createTempDirectory(directory, "life");
                            Set<String> happened = CarelessLife.run(seed, own);
                            DirectoryTree.delete(own);
                            return happened;
                        });

        if (seeds.areEnough()) {
            assertThat(lives.stream().flatMap(Set::stream))
                    .contains(
                            "all disks are emptied",
                            "older disks are put back",
                            "a member that was behind is forced",
                            "an old snapshot is restored",
                            "an old cluster is started",
                            "the new history overtakes",
                            "the right disks are found",
                            "the backup is restored",
                            "the accident is accepted",
                            "a tenant is copied again");
        }
    }
}
