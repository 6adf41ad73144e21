package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.storage.impl.RocksDBLogStorage;
import com.alipay.sofa.jraft.util.ByteBufferCollector;
import com.alipay.sofa.jraft.util.StorageOptionsFactory;
import java.io.IOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;
import org.rocksdb.util.Environment;

class LibrarySettingsTest {
    /** The library's defaults cost each member 32 MiB at once and 256 MiB under load. */
    @Test
    void the_log_uses_little_memory_for_unflushed_entries() {
        LibrarySettings.applyToDatabase();
        try (var options =
                StorageOptionsFactory.getRocksDBColumnFamilyOptions(
                        null, RocksDBLogStorage.class)) {
            long held = options.writeBufferSize() * options.minWriteBufferNumberToMerge();
            assertThat(held).isLessThanOrEqualTo(LibrarySettings.LOG_WRITE_BUFFER_BYTES);
            assertThat(options.memtablePrefixBloomSizeRatio()).isZero();
        }
    }

    /** Runs as a program of its own, because other tests may have loaded the library here. */
    static final class Mapped {
        public static void main(String[] arguments) throws IOException {
            LibrarySettings.applyToDatabase();
            Files.copy(Path.of("/proc/self/maps"), System.out);
        }
    }

    /** A killed process cannot remove its own copy. */
    @Test
    @EnabledOnOs(OS.LINUX)
    @Tag("real-time")
    void the_native_library_of_the_log_is_the_one_that_all_processes_share() throws Exception {
        assertThat(outputOf(Mapped.class))
                .contains("/" + Environment.getJniLibraryFileName("rocksdbjni"));
    }

    /** Runs as a program of its own, because the library reads its properties once. */
    static final class Recycling {
        public static void main(String[] arguments) {
            LibrarySettings.applyToDatabase();
            System.out.print("kept=" + ByteBufferCollector.allocateByRecyclers(1).recycle());
        }
    }

    @Test
    @Tag("real-time")
    void a_leader_does_not_keep_the_buffers_of_entries_that_it_has_sent() throws Exception {
        assertThat(outputOf(Recycling.class)).contains("kept=false");
    }

    private static String outputOf(Class<?> program) throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:TieredStopAtLevel=1",
                                "-cp",
                                System.getProperty("java.class.path"),
                                program.getName())
                        .redirectError(ProcessBuilder.Redirect.DISCARD)
                        .start();
        // ISO 8859-1, because a path may contain any byte.
        String output =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.ISO_8859_1);

        assertThat(process.waitFor()).isZero();
        return output;
    }
}
