package io.metastore.disk.library;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.attribute.PosixFilePermissions;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.rocksdb.util.Environment;

@Tag("slow")
class UnpackedLibraryTest {
    private static final String NAME = Environment.getJniLibraryFileName("rocksdb");

    @TempDir private Path temporary;

    private Path library() {
        return UnpackedLibrary.directory(temporary, NAME, "unpacked.so")
                .orElseThrow()
                .resolve("unpacked.so");
    }

    @Test
    void a_library_is_unpacked_once() throws IOException {
        Path first = library();
        var key = Files.readAttributes(first, "fileKey");
        assertThat(library()).isEqualTo(first);
        assertThat(Files.readAttributes(first, "fileKey")).isEqualTo(key);
        try (var files = Files.walk(temporary)) {
            assertThat(files.filter(Files::isRegularFile)).containsExactly(first);
        }
    }

    @Test
    void a_library_cut_short_is_unpacked_anew() throws IOException {
        Path library = library();
        long size = Files.size(library);
        Files.write(library, new byte[1]);
        assertThat(library()).hasSize(size);
    }

    @Test
    void nothing_is_loaded_from_where_others_can_write() throws IOException {
        Path own = library().getParent().getParent();
        Files.setPosixFilePermissions(own, PosixFilePermissions.fromString("rwxrwxrwx"));
        assertThat(UnpackedLibrary.directory(temporary, NAME, "unpacked.so")).isEmpty();
    }

    @Test
    void the_next_place_is_used_if_one_does_not_allow_libraries() {
        Path noexec = temporary.resolve("noexec");
        Path cache = temporary.resolve("cache");
        Optional<Path> used =
                UnpackedLibrary.load(
                        List.of(noexec, cache),
                        from -> {
                            if (from.startsWith(noexec)) {
                                failToMap();
                            }
                        },
                        UnpackedLibraryTest::failToMap);
        assertThat(used.orElseThrow()).startsWith(cache).isNotEmptyDirectory();
    }

    @Test
    void without_any_place_the_error_says_what_to_do() {
        assertThatThrownBy(
                        () ->
                                UnpackedLibrary.load(
                                        List.of(temporary),
                                        from -> failToMap(),
                                        UnpackedLibraryTest::failToMap))
                .isInstanceOf(NativeLibraryException.class)
                .hasMessageContainingAll(
                        temporary.toString(), "failed to map", "noexec", "-Djava.io.tmpdir=");
    }

    private static void failToMap() {
        throw new UnsatisfiedLinkError("failed to map segment from shared object");
    }
}
