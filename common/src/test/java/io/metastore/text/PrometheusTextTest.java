package io.metastore.text;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.Test;

final class PrometheusTextTest {
    @Test
    void a_total_is_a_counter_and_keeps_all_digits() {
        assertThat(PrometheusText.metric("a_total", Long.MAX_VALUE, "All."))
                .isEqualTo(
                        "# HELP a_total All.\n# TYPE a_total counter\na_total 9223372036854775807\n");
    }

    @Test
    void quotes_are_escaped_in_a_label_but_not_in_the_help() {
        String odd = "\\ \" \n";

        assertThat(PrometheusText.metric("a", "use", Map.of(odd, 0.5), odd).lines())
                .containsExactly(
                        "# HELP a \\\\ \" \\n", "# TYPE a gauge", "a{use=\"\\\\ \\\" \\n\"} 0.5");
    }

    @Test
    void series_share_their_heading_and_may_have_no_finite_value() {
        var series =
                new TreeMap<>(
                        Map.of(
                                "x",
                                Double.POSITIVE_INFINITY,
                                "y",
                                Double.NEGATIVE_INFINITY,
                                "z",
                                Double.NaN));

        assertThat(PrometheusText.metric("a", "b", series, "C.").lines())
                .containsExactly(
                        "# HELP a C.",
                        "# TYPE a gauge",
                        "a{b=\"x\"} +Inf",
                        "a{b=\"y\"} -Inf",
                        "a{b=\"z\"} NaN");
    }

    @Test
    void a_metric_without_series_is_left_out() {
        assertThat(PrometheusText.metric("a", "b", Map.of(), "C.")).isEmpty();
    }
}
