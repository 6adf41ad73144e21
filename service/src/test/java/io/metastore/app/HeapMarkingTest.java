package io.metastore.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

final class HeapMarkingTest {
    /** Allocates next to nothing, and ends after two collections. */
    static final class Member {
        public static void main(String[] arguments) throws InterruptedException {
            HeapMarking.regularly(Duration.ofMillis(10));
            for (int collections = 0; collections < 2; collections++) {
                var garbage = new WeakReference<>(new Object());
                for (int waits = 0; !garbage.refersTo(null) && waits < 3_000; waits++) {
                    Thread.sleep(10);
                }
            }
        }
    }

    @Test
    void with_the_options_of_a_member_the_heap_is_marked_again_and_again_beside_requests()
            throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@src/main/jvm/jvm.options",
                                "-Xlog:gc",
                                "-cp",
                                System.getProperty("java.class.path"),
                                Member.class.getName())
                        .redirectErrorStream(true)
                        .start();
        String log = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).isZero();
        assertThat(log.lines().filter(line -> line.contains("(Concurrent Start) (System.gc())")))
                .as(log)
                .hasSizeGreaterThan(1);
        assertThat(log).doesNotContain("Pause Full");
    }

    @Test
    void heap_with_data_is_marked_when_it_has_half_as_much_again_as_the_last_marking_has_left() {
        var mebibytes = new AtomicLong();
        var due = HeapMarking.grown(() -> mebibytes.get() << 20);

        List<Long> marked =
                LongStream.of(10, 70, 74, 137, 138, 400, 200, 299, 300, 449, 450)
                        .filter(
                                used -> {
                                    mebibytes.set(used);
                                    return due.getAsBoolean();
                                })
                        .boxed()
                        .toList();

        assertThat(marked).containsExactly(74L, 138L, 400L, 300L, 450L);
    }
}
