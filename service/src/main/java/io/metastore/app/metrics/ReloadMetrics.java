package io.metastore.app.metrics;

import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.BooleanSupplier;
import java.util.function.LongSupplier;

/** What the last reload of the settings has found. */
public final class ReloadMetrics {
    private ReloadMetrics() {}

    public static void register(
            MeterRegistry registry, BooleanSupplier succeeded, LongSupplier needingRestart) {
        var meters = new Meters(registry);
        meters.flag(
                "metastore_settings_last_reload_successful",
                "0 if the last reload has rejected the files with the settings, and otherwise 1.",
                succeeded);
        meters.gauge(
                "metastore_settings_needing_restart",
                "Number of settings that the last successful reload could not change.",
                needingRestart);
    }
}
