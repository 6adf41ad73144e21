package io.metastore.metrics;

import java.util.concurrent.atomic.LongAdder;
import java.util.function.BooleanSupplier;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;

/**
 * Takes the figures that their owners declare. Names are given as they are scraped, and labels as
 * names and values by turns. A figure is read on any thread, so reading it must be cheap and must
 * not block.
 */
public interface Meters {
    /** Collects nothing. */
    Meters NONE =
            new Meters() {
                @Override
                public void register(
                        String name,
                        String help,
                        boolean onlyGrows,
                        DoubleSupplier figure,
                        String... labels) {}

                @Override
                public LongConsumer durations(
                        String name, String help, Buckets buckets, String... labels) {
                    return nanos -> {};
                }
            };

    void register(
            String name, String help, boolean onlyGrows, DoubleSupplier figure, String... labels);

    /** A histogram that takes nanoseconds. The name must end with {@code _seconds}. */
    LongConsumer durations(String name, String help, Buckets buckets, String... labels);

    /** A figure that goes up and down. */
    default void gauge(String name, String help, DoubleSupplier figure, String... labels) {
        register(name, help, false, figure, labels);
    }

    /** A condition, 1 while it holds. */
    default void flag(String name, String help, BooleanSupplier condition, String... labels) {
        gauge(name, help, () -> condition.getAsBoolean() ? 1 : 0, labels);
    }

    /** A figure that only grows. */
    default void counter(String name, String help, DoubleSupplier figure, String... labels) {
        register(name, help, true, figure, labels);
    }

    /** A new counter, which the caller increments. */
    default LongAdder count(String name, String help, String... labels) {
        var count = new LongAdder();
        counter(name, help, count::sum, labels);
        return count;
    }
}
