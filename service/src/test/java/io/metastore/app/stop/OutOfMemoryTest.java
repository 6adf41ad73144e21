package io.metastore.app.stop;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.MemberExitCodes;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A member that has no memory left must not go on with half of its threads. */
@Tag("real-time")
final class OutOfMemoryTest {

    /** Survives the error, as the event loops of a member would. */
    static final class Greedy {
        private Greedy() {}

        public static void main(String[] arguments) {
            List<byte[]> held = new ArrayList<>();
            try {
                while (true) {
                    held.add(new byte[1 << 20]);
                }
            } catch (OutOfMemoryError survived) {
                held.clear();
            }
        }
    }

    @Test
    void the_process_ends_with_the_options_of_a_member() throws IOException, InterruptedException {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@src/main/jvm/jvm.options",
                                "-Xmx32m",
                                "-cp",
                                "target/test-classes",
                                Greedy.class.getName())
                        .redirectErrorStream(true)
                        .redirectOutput(ProcessBuilder.Redirect.DISCARD)
                        .start();

        assertThat(process.waitFor()).isEqualTo(MemberExitCodes.OUT_OF_MEMORY);
        assertThat(Files.readAllLines(Path.of("../deploy/debian/metastore.service")))
                .filteredOn(line -> line.startsWith("RestartPreventExitStatus="))
                .flatMap(line -> List.of(line.split("[= ]", -1)))
                .contains("" + MemberExitCodes.INVALID_SETTINGS, "" + MemberExitCodes.OTHER_LINEAGE)
                .doesNotContain("" + process.exitValue());
    }
}
