package io.metastore.app.metrics;

import io.metastore.node.browse.BrowseService;
import io.metastore.node.kv.RepeatableWrites;
import io.metastore.node.top.SpaceService;
import io.metastore.node.top.TopService;
import io.micrometer.core.instrument.MeterRegistry;

/** Browsing, and requests that can be repeated. Keep it as long as they shall be seen. */
public final class BrowseMetrics {
    private final Meters meters;

    public BrowseMetrics(
            MeterRegistry registry,
            BrowseService browsing,
            RepeatableWrites writes,
            TopService top,
            SpaceService space) {
        meters = new Meters(registry);
        meters.counter(
                "metastore_browse_rejected_total",
                "Number of requests to browse or search rejected because others were waiting.",
                browsing::rejected);
        meters.gauge(
                "metastore_remembered_requests",
                "Number of named writes whose answers the cluster remembers.",
                writes::remembered);
        meters.gauge(
                "metastore_top_measurements",
                "Number of measurements of the traffic that run on this member.",
                top::running);
        meters.counter(
                "metastore_top_rejected_total",
                "Number of measurements of traffic or space rejected because too many others ran.",
                () -> top.rejected() + space.rejected());
    }
}
