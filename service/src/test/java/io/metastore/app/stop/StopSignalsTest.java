package io.metastore.app.stop;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.BufferedReader;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.util.concurrent.TimeUnit;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jboss.logging.Logger;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Sends signals to another process, because they would end this one. */
@Tag("real-time")
final class StopSignalsTest {
    private static final int END_SECONDS_MAX = 60;

    @Test
    void a_second_signal_ends_a_process_that_is_still_stopping()
            throws IOException, InterruptedException {
        Process process = new ProcessBuilder(command()).start();
        try (BufferedReader output = process.inputReader()) {
            assertThat(output.readLine()).isEqualTo("running");
            process.toHandle().destroy();
            assertThat(output.readLine()).isEqualTo("stopping");
            assertThat(process.isAlive()).isTrue();

            process.toHandle().destroy();

            assertThat(process.waitFor(END_SECONDS_MAX, TimeUnit.SECONDS)).isTrue();
            assertThat(process.exitValue()).as("128 and SIGTERM").isEqualTo(143);
        } finally {
            process.destroyForcibly();
        }
    }

    private static String[] command() {
        String classes =
                Stream.of(StopSignals.class, SlowStop.class, Logger.class)
                        .map(type -> type.getProtectionDomain().getCodeSource().getLocation())
                        .map(place -> Path.of(place.getPath()).toString())
                        .collect(Collectors.joining(File.pathSeparator));
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();
        return new String[] {
            java, "-XX:TieredStopAtLevel=1", "-cp", classes, SlowStop.class.getName()
        };
    }

    /** A program with a call that never finishes. */
    static final class SlowStop {
        private SlowStop() {}

        public static void main(String[] arguments) throws InterruptedException {
            StopSignals.handle(() -> System.out.println("stopping"));
            System.out.println("running");
            Thread.currentThread().join();
        }
    }
}
