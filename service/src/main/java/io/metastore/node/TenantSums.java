package io.metastore.node;

import io.metastore.metrics.Buckets;
import io.metastore.metrics.Meters;
import java.util.HashMap;
import java.util.Map;
import java.util.Objects;
import java.util.concurrent.ConcurrentHashMap;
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

    private final Map<Tenant, Map<String, Figure>> figures = new ConcurrentHashMap<>();

    /** What removed tenants have counted. */
    private final Map<String, Double> ended = new ConcurrentHashMap<>();

    private interface Declaration {
        void accept(
                String name,
                String help,
                boolean onlyGrows,
                DoubleSupplier figure,
                String... labels);
    }

    private static Meters meters(Meters member, Declaration declaration) {
        return new Meters() {
            @Override
            public void register(
                    String name,
                    String help,
                    boolean onlyGrows,
                    DoubleSupplier figure,
                    String... labels) {
                declaration.accept(name, help, onlyGrows, figure, labels);
            }

            @Override
            public LongConsumer durations(
                    String name, String help, Buckets buckets, String... labels) {
                return member.durations(name, help, buckets, labels);
            }
        };
    }

    /** The meters for "default". */
    Meters including(Meters member) {
        return meters(
                member,
                (name, help, onlyGrows, figure, labels) ->
                        member.register(
                                name,
                                help,
                                onlyGrows,
                                () -> figure.getAsDouble() + sum(name),
                                labels));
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
        Map<String, Figure> own = new HashMap<>();
        tenant.measure(
                meters(
                        Meters.NONE,
                        (name, help, onlyGrows, figure, labels) -> {
                            if (!NO_SUM.matcher(name).matches()) {
                                own.put(name, new Figure(figure, onlyGrows));
                            }
                        }));
        figures.put(tenant, own);
    }

    synchronized void remove(Tenant tenant) {
        Objects.requireNonNull(figures.remove(tenant))
                .forEach(
                        (name, figure) -> {
                            if (figure.onlyGrows()) {
                                ended.merge(name, figure.value().getAsDouble(), Double::sum);
                            }
                        });
    }
}
