package io.metastore.copy;

/** What an agent shows at {@code /metrics} and {@code /readyz}. Any thread. */
public interface Health {
    /** In the text format of Prometheus. */
    String metrics();

    /** The same for a part of an agent, whose readiness also depends on other parts. */
    default String metrics(boolean ready) {
        return metrics();
    }

    boolean isReady();

    String readiness();

    /** The lines of one metric. */
    static String metric(String name, Number value, String help) {
        return "# HELP %1$s %2$s\n# TYPE %1$s %3$s\n%1$s %4$s\n"
                .formatted(name, help, name.endsWith("_total") ? "counter" : "gauge", value);
    }
}
