package io.metastore.quarkus.deployment;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

final class MemberProcessTest {
    @Test
    @Timeout(60)
    void the_output_of_a_missing_program_outlasts_its_directory(@TempDir Path scratch)
            throws IOException, InterruptedException {
        Path directory = Files.createDirectory(scratch.resolve("member"));
        String missing = scratch.resolve("missing").toString();
        MemberProcess process = MemberProcess.start(List.of(missing), directory);
        while (Files.exists(directory)) {
            Thread.sleep(10);
        }

        assertThat(process.lastLines()).contains(missing);
        process.end();
    }
}
