package io.metastore.cli;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.copy.SystemPlatform;
import io.metastore.jdk.Background;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Executors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("real-time")
final class ExitOnErrorTest {
    @ParameterizedTest
    @ValueSource(strings = {"agent", "scheduler", "stage"})
    void an_error_in_work_that_nobody_waits_for_ends_the_process(String kind) throws Exception {
        String java = Path.of(System.getProperty("java.home"), "bin", "java").toString();

        Process process =
                new ProcessBuilder(
                                java,
                                "-cp",
                                System.getProperty("java.class.path"),
                                Program.class.getName(),
                                kind)
                        .redirectErrorStream(true)
                        .start();

        assertThat(new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8))
                .contains("OutOfMemoryError: no direct memory");
        assertThat(process.waitFor()).isOne();
    }

    static final class Program {
        private Program() {}

        @SuppressWarnings("FutureReturnValueIgnored") // That is the case under test.
        public static void main(String[] arguments) throws InterruptedException {
            Thread.setDefaultUncaughtExceptionHandler(new ExitOnError());
            Runnable work =
                    () -> {
                        throw new OutOfMemoryError("no direct memory");
                    };
            switch (arguments[0]) {
                case "agent" -> new SystemPlatform().start("work", Executors.callable(work));
                case "scheduler" ->
                        Executors.newSingleThreadScheduledExecutor()
                                .execute(Background.vital(work));
                default -> CompletableFuture.runAsync(work).whenComplete(Background::reportError);
            }
            Thread.sleep(60_000);
            System.exit(0);
        }
    }
}
