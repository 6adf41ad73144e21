package io.metastore.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.condition.EnabledOnOs;
import org.junit.jupiter.api.condition.OS;

@EnabledOnOs(OS.LINUX)
@Tag("real-time")
final class CompilerPriorityTest {
    /** Prints the niceness of each thread. */
    static final class Member {
        public static void main(String[] arguments) throws IOException {
            CompilerPriority.lower();
            try (var threads = Files.newDirectoryStream(Path.of("/proc/self/task"))) {
                for (Path thread : threads) {
                    String state = Files.readString(thread.resolve("stat"));
                    String name = state.substring(state.indexOf('(') + 1, state.lastIndexOf(')'));
                    String[] fields = state.substring(state.lastIndexOf(')') + 2).split(" ", -1);
                    System.out.println(name + " " + fields[16]);
                }
            }
        }
    }

    @Test
    void only_the_optimizing_compiler_gives_way() throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "-XX:+UseSerialGC",
                                "-XX:-UseDynamicNumberOfCompilerThreads",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Member.class.getName())
                        .redirectErrorStream(true)
                        .start();
        List<String> threads =
                new String(process.getInputStream().readAllBytes(), UTF_8).lines().toList();

        assertThat(process.waitFor()).as(threads.toString()).isZero();
        String inherited = Files.readString(Path.of("/proc/self/stat")).split(" ", -1)[18];
        int lowered = Math.max(Integer.parseInt(inherited), CompilerPriority.NICENESS);
        assertThat(threads).contains("C1 CompilerThre " + inherited, "java " + inherited);
        assertThat(threads)
                .filteredOn(thread -> thread.startsWith("C2"))
                .isNotEmpty()
                .allMatch(
                        thread ->
                                thread.endsWith(" " + lowered)
                                        || thread.endsWith(" " + CompilerPriority.NICENESS));
    }
}
