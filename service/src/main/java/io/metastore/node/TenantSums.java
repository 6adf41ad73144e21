package io.metastore.node;

import io.metastore.metrics.Buckets;
import io.metastore.metrics.Meters;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.BiFunction;
import java.util.function.DoubleSupplier;
import java.util.function.LongConsumer;
import java.util.regex.Pattern;

/**
 * Adds the figures of all tenants to the metrics that "default" declares, where a sum makes sense.
 * Any thread.
 */
final class TenantSums {
    /** The sizes include all tenants already, and revisions are those of "default". */
    private static final Pattern NO_SUM =
            Pattern.compile(
                    ".*(revision|size_in(_use_in)?_bytes|memory_bytes|percent|inflight|running)");

    private record Figure(DoubleSupplier value, boolean onlyGrows) {}

    private final Meters member;
    private final Map<Tenant, Map<String, Figure>> figures = new ConcurrentHashMap<>();

    /** What removed tenants have counted. */
    private final Map<String, Double> ended = new ConcurrentHashMap<>();

    /** Passes the figures that are declared to the member, each as a function has changed it. */
    private record Changed(Meters member, BiFunction<String, Figure, DoubleSupplier> change)
            implements Meters {
        @Override
        public void register(
                String name, String help, boolean grows, DoubleSupplier figure, String... labels) {
            member.register(
                    name, help, grows, change.apply(name, new Figure(figure, grows)), labels);
        }

        @Override
        public LongConsumer durations(String name, String help, Buckets buckets, String... labels) {
            return member.durations(name, help, buckets, labels);
        }
    }

    TenantSums(Meters member) {
        this.member = member;
    }

    private synchronized double sum(String name) {
        double sum = ended.getOrDefault(name, 0.0);
        for (Map<String, Figure> tenant : figures.values()) {
            Figure figure = tenant.get(name);
            sum += figure == null ? 0 : figure.value().getAsDouble();
        }
        return sum;
    }

    void add(Tenant tenant) {
        if (tenant.isDefault()) {
            tenant.measure(
                    new Changed(
                            member, (name, own) -> () -> own.value().getAsDouble() + sum(name)));
            return;
        }
        Map<String, Figure> own = new HashMap<>();
        BiFunction<String, Figure, DoubleSupplier> keep =
                (name, figure) -> {
                    own.put(name, figure);
                    return figure.value();
                };
        tenant.measure(new Changed(Meters.NONE, keep));
        own.keySet().removeIf(NO_SUM.asMatchPredicate());
        figures.put(tenant, own);
    }

    synchronized void remove(Tenant tenant) {
        Map<String, Figure> own = Objects.requireNonNull(figures.remove(tenant));
        own.values().removeIf(figure -> !figure.onlyGrows());
        own.forEach((name, figure) -> ended.merge(name, figure.value().getAsDouble(), Double::sum));
    }
}
