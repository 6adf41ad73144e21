package io.metastore.cli.etcdctl.cluster;

import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.Lines;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiConsumer;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * What several members report about themselves.
 *
 * @param reports one report for each member that has responded
 */
record EndpointAnswer<T>(List<T> reports, Layout<T> layout) implements Answer {
    /**
     * How a report is shown.
     *
     * @param headings the headings of the table
     * @param cells a row of the table, which is also the simple form
     * @param fields writes the fields
     * @param json the JSON object
     */
    record Layout<T>(
            List<String> headings,
            Function<T, List<String>> cells,
            BiConsumer<T, Lines> fields,
            Function<T, Map<String, @Nullable Object>> json) {}

    @Override
    public void simple(Lines lines) {
        reports.forEach(report -> lines.line(String.join(", ", layout.cells().apply(report))));
    }

    @Override
    public void fields(Lines lines) {
        for (T report : reports) {
            layout.fields().accept(report, lines);
            lines.line("");
        }
    }

    @Override
    public List<List<String>> table() {
        List<List<String>> rows = new ArrayList<>();
        rows.add(layout.headings());
        reports.forEach(report -> rows.add(layout.cells().apply(report)));
        return rows;
    }

    @Override
    public String json(boolean hex) {
        return GoJson.line(reports.stream().map(layout.json()).toList());
    }
}
