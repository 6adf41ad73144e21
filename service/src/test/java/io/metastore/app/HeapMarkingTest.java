package io.metastore.app;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.assertj.core.api.Assertions.assertThat;

import com.sun.management.HotSpotDiagnosticMXBean;
import java.lang.management.ManagementFactory;
import java.lang.ref.WeakReference;
import java.nio.file.Path;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Supplier;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

final class HeapMarkingTest {
    @Test
    void the_heap_keeps_little_free_only_while_the_machine_is_nearly_full() {
        var jvm = ManagementFactory.getPlatformMXBean(HotSpotDiagnosticMXBean.class);
        Supplier<String> free = () -> jvm.getVMOption("MaxHeapFreeRatio").getValue();
        String usual = free.get();
        var heap = new TightHeap(List.of(0.75, 0.85, 0.75, 0.9, 0.6).iterator()::next);

        assertThat(List.of(heap.look(), heap.look(), heap.look(), heap.look()))
                .containsExactly(false, true, false, true);
        assertThat(free.get()).isEqualTo("15");
        assertThat(heap.look()).isFalse();
        assertThat(free.get()).isEqualTo(usual);
    }

    /** Allocates next to nothing, and ends after four collections. */
    static final class Member {
        public static void main(String[] arguments) throws InterruptedException {
            HeapMarking.regularly(Duration.ofMillis(10), () -> 0);
            for (int collections = 0; collections < 4; collections++) {
                var garbage = new WeakReference<>(new Object());
                for (int waits = 0; !garbage.refersTo(null) && waits < 3_000; waits++) {
                    Thread.sleep(10);
                }
            }
        }
    }

    private static String output(String option, Class<?> main) throws Exception {
        Process process =
                new ProcessBuilder(
                                Path.of(System.getProperty("java.home"), "bin", "java").toString(),
                                "@src/main/jvm/jvm.options",
                                option,
                                "-cp",
                                System.getProperty("java.class.path"),
                                main.getName())
                        .redirectErrorStream(true)
                        .start();
        String log = new String(process.getInputStream().readAllBytes(), UTF_8);

        assertThat(process.waitFor()).isZero();
        return log;
    }

    @Test
    @Tag("real-time")
    void with_the_options_of_a_member_the_heap_is_marked_again_and_again_beside_requests()
            throws Exception {
        String log = output("-Xlog:gc", Member.class);

        assertThat(log.lines().filter(line -> line.contains("(Concurrent Start) (System.gc())")))
                .as(log)
                .hasSizeGreaterThan(1);
        assertThat(log).doesNotContain("Pause Full");
    }

    static final class SlabsAllowed {
        public static void main(String[] arguments) {
            System.out.print(HeapMarking.allowsSlabs());
        }
    }

    @ParameterizedTest
    @CsvSource({
        "-Xmx64m, true",
        "-XX:MaxDirectMemorySize=32m, false",
        "-XX:+DisableExplicitGC, false",
        "-XX:-ExplicitGCInvokesConcurrent, false"
    })
    @Tag("real-time")
    void values_stay_on_the_heap_if_an_option_would_limit_or_never_free_slabs(
            String option, String allowed) throws Exception {
        assertThat(output(option, SlabsAllowed.class)).isEqualTo(allowed);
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

    @Test
    void the_heap_is_marked_when_slabs_have_been_given_up_and_not_because_there_are_more() {
        var direct = new AtomicLong(5 << 20);
        var slabs = new AtomicLong();
        var due = HeapMarking.givenUp(direct::get, slabs::get, 8L << 30);
        assertThat(due.getAsBoolean()).isFalse();

        direct.addAndGet(500 << 20);
        slabs.addAndGet(500 << 20);
        assertThat(due.getAsBoolean()).isFalse();
        slabs.set(401 << 20);
        assertThat(due.getAsBoolean()).isFalse();
        slabs.set(400 << 20);
        assertThat(due.getAsBoolean()).isTrue();
        // A reader may keep them beyond the marking.
        assertThat(due.getAsBoolean()).isFalse();
    }

    @ParameterizedTest
    @CsvSource({"8192, 1, 16", "8192, 4, 24", "8192, 16, 64", "256, 16, 16"})
    void only_a_busy_member_with_much_memory_lets_many_slabs_wait(
            long heapMebibytes, long mebibytesPerLook, long waitingMebibytes) {
        var direct = new AtomicLong();
        var due = HeapMarking.givenUp(() -> direct.get() << 20, () -> 0, heapMebibytes << 20);
        List<Long> marked = new ArrayList<>();

        while (marked.size() < 2) {
            direct.addAndGet(mebibytesPerLook);
            if (due.getAsBoolean()) {
                marked.add(direct.get());
            }
        }

        assertThat(marked.get(1) - marked.get(0)).isEqualTo(waitingMebibytes);
    }
}
