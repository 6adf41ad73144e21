package io.metastore.app.metrics;

import io.metastore.api.admin.StandbyState.Mode;
import io.metastore.node.standby.StandbyStatus;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.List;
import java.util.Locale;

/**
 * The mode of the cluster, and how far a standby is behind. Keep it as long as they shall be seen.
 */
public final class StandbyMetrics {
    private final Meters meters;

    public StandbyMetrics(MeterRegistry registry, StandbyStatus status) {
        meters = new Meters(registry);
        for (Mode mode : List.of(Mode.PRIMARY, Mode.LOADING, Mode.STANDBY)) {
            meters.flag(
                    "metastore_standby_mode",
                    "1 for the mode that the cluster is in.",
                    () -> status.now().getState().getMode() == mode,
                    "mode",
                    mode.name().toLowerCase(Locale.ROOT));
        }
        Gauge.builder("metastore_standby_lag_seconds", () -> status.now().getLagMillis() / 1e3)
                .description(
                        "Age of the newest moment of the primary that the standby has; 0 in a primary.")
                .register(registry);
        meters.gauge(
                "metastore_standby_lag_revisions",
                "Revisions that the follower has seen at the primary, and the standby lacks.",
                () -> status.now().getLagRevisions());
        meters.gauge(
                "metastore_standby_waiting_bytes",
                "Size of the parts of a large revision that wait for the last one.",
                () -> status.now().getState().getWaitingBytes());
    }
}
