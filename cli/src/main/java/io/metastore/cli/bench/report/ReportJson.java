package io.metastore.cli.bench.report;

import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** A report as JSON. The names of its fields are stable, also those of the records in it. */
final class ReportJson {
    private static final double THOUSAND = 1000;

    private ReportJson() {}

    static Map<String, @Nullable Object> of(Report report) {
        LoadSetup setting = report.setting();
        PhaseResult outcome = report.outcome();
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("command", setting.name());
        fields.put("endpoints", setting.endpoints());
        fields.put("clients", setting.clients());
        fields.put("connections", setting.connections());
        fields.put("wantedPerSecond", setting.rate());
        fields.put("notSent", outcome.notSent());
        fields.put("unanswered", outcome.unanswered());
        fields.put("interrupted", outcome.interrupted());
        fields.put("failure", outcome.failure());
        fields.put("series", outcome.series().stream().map(ReportJson::series).toList());
        return fields;
    }

    private static Map<String, @Nullable Object> series(SeriesResult series) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        fields.put("name", series.name());
        fields.put("succeeded", series.succeeded());
        fields.put("failed", series.failed());
        fields.put("failures", series.failures());
        fields.put("seconds", rounded(series.seconds()));
        fields.put("perSecond", rounded(series.perSecond()));
        for (Statistic statistic : series.statistics()) {
            Double millis = statistic.millis();
            fields.put(statistic.field(), millis == null ? null : rounded(millis));
        }
        fields.put("histogram", LatencyBins.of(series.latencies()));
        return fields;
    }

    /** Rounds to microseconds, the precision of the measurement. */
    private static double rounded(double number) {
        return Math.round(number * THOUSAND) / THOUSAND;
    }
}
