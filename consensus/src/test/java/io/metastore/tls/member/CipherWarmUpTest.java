package io.metastore.tls.member;

import static org.assertj.core.api.Assertions.assertThat;

import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

@Tag("real-time")
final class CipherWarmUpTest {
    /** The names in jvm.options are Java's internals, so a new Java may have others. */
    @ParameterizedTest
    @ValueSource(strings = {"GHASH::update", "CounterMode::crypt"})
    void the_cipher_is_optimized_without_waiting_in_the_queue(String method) throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@../service/src/main/jvm/jvm.options",
                                // Otherwise the optimized code of a caller may come first and
                                // contain it.
                                "-XX:CompileCommand=dontinline,com.sun.crypto.provider." + method,
                                "-XX:+PrintCompilation",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Warming.class.getName())
                        .redirectErrorStream(true)
                        .start();
        String compiled =
                new String(process.getInputStream().readAllBytes(), StandardCharsets.UTF_8);

        assertThat(process.waitFor()).isZero();
        // The letter is for blocking, and the number is the tier.
        assertThat(compiled.lines().filter(line -> line.contains(method)))
                .anyMatch(line -> line.matches(".* b +4 .*"));
    }

    static final class Warming {
        private Warming() {}

        public static void main(String[] arguments) {
            CipherWarmUp.run();
        }
    }
}
