package io.metastore.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.metastore.api.admin.Vitals;
import io.metastore.api.admin.Vitals.Cause;
import java.util.List;
import java.util.function.Supplier;
import org.junit.jupiter.api.Test;

/** Measurements of two seconds, on a member that had a bad time before. */
final class ProcessVitalsTest {
    private static final long MILLI = 1_000_000;
    private static final long BEFORE = 60_000 * MILLI;

    private final NodeHistograms histograms = new NodeHistograms(new Scrape().registry());
    private ProcessVitals.Reading now =
            new ProcessVitals.Reading(BEFORE, BEFORE, BEFORE, 0, List.of());
    private final Supplier<Vitals> measurement;

    ProcessVitalsTest() {
        histograms.walFsync().accept(BEFORE);
        histograms.request("Put", true).accept(BEFORE);
        measurement = new ProcessVitals(histograms, () -> now).begin();
    }

    private Vitals end(long pausedMillis, long diskWaitMillis, String... troubles) {
        now =
                new ProcessVitals.Reading(
                        BEFORE + 2_000 * MILLI,
                        BEFORE + 500 * MILLI,
                        BEFORE + pausedMillis * MILLI,
                        diskWaitMillis * MILLI,
                        List.of(troubles));
        return measurement.get();
    }

    private void sync(long... millis) {
        for (long one : millis) {
            histograms.walFsync().accept(one * MILLI);
        }
    }

    @Test
    void a_member_that_only_waits_for_another_is_no_cause() {
        histograms.request("Put", true).accept(700 * MILLI);
        sync(2, 2, 100);

        Vitals vitals = end(20, 1);

        assertThat(vitals.getLatencyMillis()).isEqualTo(1024);
        assertThat(vitals.getSyncMillis()).isEqualTo(128);
        assertThat(vitals.getCpuPercent()).isEqualTo(25);
        assertThat(vitals.getHeapBytes()).isBetween(1L, vitals.getHeapBytesMax());
        assertThat(vitals.getCause()).isEqualTo(Cause.NONE);
    }

    @Test
    void requests_over_http_have_a_latency_too() {
        histograms.httpRequests().accept(3 * MILLI);

        assertThat(end(0, 0).getLatencyMillis()).isEqualTo(4);
    }

    @Test
    void pauses_are_the_cause_although_they_prolong_syncs() {
        sync(700, 700);

        Vitals vitals = end(1_560, 0);

        assertThat(vitals.getPausedPercent()).isEqualTo(78);
        assertThat(vitals.getCause()).isEqualTo(Cause.PAUSED);
    }

    @Test
    void a_disk_that_crawls_is_the_cause() {
        sync(2, 50, 50);

        assertThat(end(0, 0).getCause()).isEqualTo(Cause.DISK);
    }

    @Test
    void a_disk_that_hangs_is_the_cause_although_nothing_has_ended() {
        Vitals vitals = end(0, 1_900, "its disk hangs");

        assertThat(List.of(vitals.hasSyncMillis(), vitals.hasLatencyMillis())).containsOnly(false);
        assertThat(vitals.getDiskWaitMillis()).isEqualTo(1_900);
        assertThat(vitals.getTroublesList()).containsExactly("its disk hangs");
        assertThat(vitals.getCause()).isEqualTo(Cause.DISK);
    }
}
