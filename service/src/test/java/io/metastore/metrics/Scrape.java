package io.metastore.metrics;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.HashMap;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;

/** Reads a figure by the name under which users see it. */
public final class Scrape implements Meters {
    private final Map<String, DoubleSupplier> figures = new HashMap<>();

    private Scrape() {}

    public static long metric(Consumer<Meters> owner, String name) {
        var scrape = new Scrape();
        owner.accept(scrape);
        assertThat(scrape.figures).containsKey(name);
        return (long) scrape.figures.get(name).getAsDouble();
    }

    @Override
    public void register(
            String name, String help, boolean onlyGrows, DoubleSupplier figure, String... labels) {
        figures.put(name, figure);
    }

    @Override
    public LongConsumer durations(String name, String help, Buckets buckets, String... labels) {
        return nanos -> {};
    }
}
