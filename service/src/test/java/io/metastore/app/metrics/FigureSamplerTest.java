package io.metastore.app.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import io.micrometer.prometheus.PrometheusConfig;
import io.micrometer.prometheus.PrometheusMeterRegistry;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The durations in the charts. */
@SuppressWarnings("deprecation") // The platform brings the registry of the former library.
final class FigureSamplerTest {
    private static final long MILLI = 1_000_000;

    @Test
    void a_quantile_is_about_the_durations_since_the_last_sample() {
        var histograms = new NodeHistograms(new PrometheusMeterRegistry(PrometheusConfig.DEFAULT));
        DurationHistogram fast = histograms.request("Range", true);
        DurationHistogram slow = histograms.request("Put", false);
        var quantile = new FigureSampler.Quantile();

        IntStream.range(0, 98).forEach(i -> fast.accept(MILLI / 2));
        slow.accept(100 * MILLI);
        slow.accept(3000 * MILLI);
        assertThat(quantile.next(histograms.requests())).isEqualTo(128);
        assertThat(quantile.next(histograms.requests())).isNull();
        fast.accept(3 * MILLI);
        assertThat(quantile.next(histograms.requests())).isEqualTo(4);
        slow.accept(60_000 * MILLI);
        assertThat(quantile.next(List.of(fast, slow))).isEqualTo(16_384);
    }
}
