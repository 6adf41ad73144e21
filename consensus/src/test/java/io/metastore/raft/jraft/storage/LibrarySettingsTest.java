package io.metastore.raft.jraft.storage;

import static org.assertj.core.api.Assertions.assertThat;

import com.alipay.sofa.jraft.util.ByteBufferCollector;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class LibrarySettingsTest {

    /** Runs as a program of its own, because the library reads its properties once. */
    static final class Recycling {
        public static void main(String[] arguments) {
            LibrarySettings.apply();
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
