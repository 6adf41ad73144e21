package io.metastore.text;

import java.util.Map;

/**
 * Writes metrics that are in no registry, in the text format of Prometheus. A metric is a counter
 * if its name ends with {@code _total}, and otherwise a gauge. Pure.
 */
public final class PrometheusText {
    private PrometheusText() {}

    /** The lines of a metric without labels. */
    public static String metric(String name, Number value, String help) {
        return heading(name, help) + name + " " + number(value) + "\n";
    }

    /**
     * The lines of a metric with one label; empty if there is no series.
     *
     * @param series the numbers by the values of the label, which are written in the map's order
     */
    public static String metric(
            String name, String label, Map<String, ? extends Number> series, String help) {
        if (series.isEmpty()) {
            return "";
        }
        var text = new StringBuilder(heading(name, help));
        series.forEach(
                (key, value) ->
                        text.append(
                                name
                                        + "{"
                                        + label
                                        + "="
                                        + quoted(key)
                                        + "} "
                                        + number(value)
                                        + "\n"));
        return text.toString();
    }

    private static String heading(String name, String help) {
        String type = name.endsWith("_total") ? "counter" : "gauge";
        return "# HELP %1$s %2$s\n# TYPE %1$s %3$s\n".formatted(name, escaped(help), type);
    }

    private static String quoted(String text) {
        return '"' + escaped(text).replace("\"", "\\\"") + '"';
    }

    private static String escaped(String text) {
        return text.replace("\\", "\\\\").replace("\n", "\\n");
    }

    private static String number(Number value) {
        if (Double.isInfinite(value.doubleValue())) {
            return value.doubleValue() > 0 ? "+Inf" : "-Inf";
        }
        return value.toString();
    }
}
