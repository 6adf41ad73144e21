package io.metastore.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.within;

import io.metastore.metrics.Buckets;
import java.lang.management.ManagementFactory;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Map;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class HistogramsTest {
    private final Scrape scrape = new Scrape();

    @Test
    void durations_fall_into_the_classes_of_etcd() {
        NodeHistograms histograms = new NodeHistograms(scrape.registry());

        histograms.walFsync().accept(Duration.ofNanos(1_500_000).toNanos());
        histograms.request("Put", true).accept(150_000);
        histograms.request("Put", true).accept(Duration.ofMinutes(2).toNanos());

        assertThat(scrape.samples())
                .containsEntry("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.001\"}", 0.0)
                .containsEntry("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"0.002\"}", 1.0)
                .containsEntry("etcd_disk_wal_fsync_duration_seconds_bucket{le=\"8.192\"}", 1.0)
                .containsEntry("etcd_disk_wal_fsync_duration_seconds_count", 1.0)
                .containsEntry("etcd_disk_wal_fsync_duration_seconds_sum", 0.0015)
                .containsEntry(request("0.001"), 1.0)
                .containsEntry(request("8.192"), 1.0)
                .containsEntry(request("+Inf"), 2.0);
        assertThat(scrape.types())
                .containsEntry("etcd_disk_wal_fsync_duration_seconds", "histogram")
                .containsEntry("etcd_server_request_duration_seconds", "histogram");
        assertThat(
                        scrape.samples().keySet().stream()
                                .filter(name -> name.startsWith("etcd_disk_wal_fsync"))
                                .filter(name -> name.contains("_bucket")))
                .hasSize(15);
    }

    @Test
    void duration_without_its_unit_in_the_name_is_refused() {
        assertThatThrownBy(
                        () ->
                                new DurationHistogram(
                                        scrape.registry(), "etcd_x", "x", Buckets.MILLIS))
                .isInstanceOf(IllegalArgumentException.class);
    }

    @Test
    void health_is_counted_from_the_first_check_on() {
        HealthMetrics health = new HealthMetrics(scrape.registry());
        assertThat(scrape.samples())
                .isEqualTo(
                        Map.of(
                                "etcd_server_health_success",
                                0.0,
                                "etcd_server_health_failures",
                                0.0));

        health.healthAsked(true);
        health.healthAsked(false);
        health.checked("readyz", "non_learner", true);
        health.checked("readyz", "non_learner", false);

        String labels = "name=\"non_learner\",";
        assertThat(scrape.samples())
                .isEqualTo(
                        Map.of(
                                "etcd_server_health_success",
                                1.0,
                                "etcd_server_health_failures",
                                1.0,
                                "etcd_server_healthcheck{" + labels + "type=\"readyz\"}",
                                0.0,
                                "etcd_server_healthchecks_total{"
                                        + labels
                                        + "status=\"success\",type=\"readyz\"}",
                                1.0,
                                "etcd_server_healthchecks_total{"
                                        + labels
                                        + "status=\"error\",type=\"readyz\"}",
                                1.0));
    }

    @Test
    void process_has_the_names_of_every_client_library(@TempDir Path directory) throws Exception {
        Path status = directory.resolve("status");
        Files.writeString(status, "Name:\tjava\nVmSize:\t   2048 kB\nVmRSS:\t    1024 kB\n");
        ProcessMetrics.register(scrape.registry(), new ProcessMemory(status));

        Map<String, Double> samples = scrape.samples();
        assertThat(samples)
                .containsEntry("process_resident_memory_bytes", 1048576.0)
                .containsEntry("process_virtual_memory_bytes", 2097152.0)
                .containsKeys("process_open_fds", "process_max_fds", "os_fd_used", "os_fd_limit")
                .containsKey("process_cpu_seconds_total");
        double start = ManagementFactory.getRuntimeMXBean().getStartTime() / 1000.0;
        assertThat(samples.get("process_start_time_seconds")).isCloseTo(start, within(1.0));
    }

    @Test
    void memory_is_no_number_where_the_system_does_not_tell(@TempDir Path directory) {
        assertThat(new ProcessMemory(directory.resolve("absent")).residentBytes()).isNaN();
    }

    private static String request(String bound) {
        return "etcd_server_request_duration_seconds_bucket{success=\"true\",type=\"Put\",le=\""
                + bound
                + "\"}";
    }
}
