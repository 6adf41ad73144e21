package io.metastore.app.metrics;

import io.metastore.metrics.Buckets;
import io.metastore.metrics.Meters;
import io.micrometer.core.instrument.FunctionCounter;
import io.micrometer.core.instrument.Gauge;
import io.micrometer.core.instrument.MeterRegistry;
import java.util.function.DoubleSupplier;

/** Has figures scraped from a registry. Any thread. */
public record RegistryMeters(MeterRegistry registry) implements Meters {
    /**
     * The registry appends {@code _total} to the name of every counter. A name without it is
     * registered as a gauge instead, because the name is what dashboards look for.
     */
    @Override
    public void register(
            String name, String help, boolean onlyGrows, DoubleSupplier figure, String... labels) {
        if (onlyGrows && name.endsWith("_total")) {
            // A counter holds its object only weakly, but its function strongly.
            FunctionCounter.builder(name, registry, _ -> figure.getAsDouble())
                    .description(help)
                    .tags(labels)
                    .register(registry);
        } else {
            Gauge.builder(name, figure::getAsDouble)
                    .description(help)
                    .tags(labels)
                    .register(registry);
        }
    }

    @Override
    public DurationHistogram durations(
            String name, String help, Buckets buckets, String... labels) {
        return new DurationHistogram(registry, name, help, buckets, labels);
    }
}
