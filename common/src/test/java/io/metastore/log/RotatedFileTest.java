package io.metastore.log;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.time.Clock;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneId;
import java.time.ZoneOffset;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class RotatedFileTest {
    private static final String LINE = "x".repeat(400_000) + "\n";

    @TempDir Path folder;

    private Instant now = Instant.parse("2026-12-17T18:00:00Z");

    private final Clock clock =
            new Clock() {
                @Override
                public ZoneId getZone() {
                    return ZoneOffset.UTC;
                }

                @Override
                public Clock withZone(ZoneId zone) {
                    return this;
                }

                @Override
                public Instant instant() {
                    return now;
                }
            };

    private List<String> filesAfter(int lines, Rotation rotation) throws IOException {
        try (RotatedFile file = new RotatedFile(folder.resolve("m.log"), rotation, clock)) {
            for (int i = 0; i < lines; i++) {
                file.write(LINE.getBytes(StandardCharsets.UTF_8));
                file.flush();
                now = now.plus(Duration.ofSeconds(1));
            }
        }
        try (Stream<Path> files = Files.list(folder)) {
            return files.map(file -> file.getFileName().toString()).sorted().toList();
        }
    }

    @Test
    void a_full_file_is_put_aside_between_two_lines() throws IOException {
        assertThat(filesAfter(5, new Rotation(1, 0, 0, false, false)))
                .containsExactly(
                        "m-2026-12-17T18-00-02.000.log", "m-2026-12-17T18-00-04.000.log", "m.log");
        assertThat(Files.size(folder.resolve("m.log"))).isEqualTo(LINE.length());
    }

    @Test
    void only_as_many_are_kept_as_were_asked_for_and_others_are_left_alone() throws IOException {
        Files.createFile(folder.resolve("m-other.log"));

        assertThat(filesAfter(9, new Rotation(1, 0, 1, false, true)))
                .containsExactly("m-2026-12-17T18-00-08.000.log.gz", "m-other.log", "m.log");
    }

    @Test
    void only_the_owner_reads_new_files_until_someone_changes_that() throws IOException {
        Path file = folder.resolve("m.log");
        filesAfter(1, new Rotation(1, 0, 0, false, true));
        assertThat(permissions(file)).isEqualTo("rw-------");

        Files.setPosixFilePermissions(file, PosixFilePermissions.fromString("rw-r-----"));

        for (String name : filesAfter(3, new Rotation(1, 0, 0, false, true))) {
            assertThat(permissions(folder.resolve(name))).isEqualTo("rw-r-----");
        }
    }

    private static String permissions(Path file) throws IOException {
        return PosixFilePermissions.toString(Files.getPosixFilePermissions(file));
    }
}
