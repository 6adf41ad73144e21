package io.metastore.cli.tool.cluster;

import io.metastore.cli.tool.Console;
import io.metastore.cli.tool.ExitCode;
import io.metastore.cli.tool.JsonText;
import io.metastore.cli.tool.OutputOptions;
import io.metastore.cli.tool.TextTable;
import io.metastore.cli.tool.cluster.EndpointOptions.Answer;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.function.BiFunction;
import java.util.stream.Collectors;

/** Prints the responses of members, and the errors of those that failed. */
final class EndpointOutput {
    private final Console console;
    private final OutputOptions options;

    /** Formats a response as a table row and as a JSON object. */
    static final class Layout<T> {
        private final String[] headings;
        private final BiFunction<String, T, List<Object>> cells;
        private final BiFunction<String, T, Map<String, Object>> json;

        Layout(
                String[] headings,
                BiFunction<String, T, List<Object>> cells,
                BiFunction<String, T, Map<String, Object>> json) {
            this.headings = headings;
            this.cells = cells;
            this.json = json;
        }
    }

    EndpointOutput(Console console, OutputOptions options) {
        this.console = console;
        this.options = options;
    }

    /** Returns the exit code, which is a failure if any member did not respond. */
    <T> int write(List<Answer<T>> answers, Layout<T> layout) {
        boolean complete = true;
        for (Answer<T> answer : answers) {
            if (answer.answer().isEmpty()) {
                complete = false;
                console.error(answer.failure());
            }
        }
        console.print(text(answers, layout));
        return complete ? ExitCode.OK : ExitCode.FAILURE;
    }

    private <T> String text(List<Answer<T>> answers, Layout<T> layout) {
        return switch (options.form()) {
            case simple ->
                    rows(answers, layout).stream()
                            .map(EndpointOutput::line)
                            .collect(Collectors.joining());
            case table -> {
                var table = new TextTable(layout.headings);
                rows(answers, layout).forEach(row -> table.row(row.toArray()));
                yield table.toString();
            }
            case json -> JsonText.line(objects(answers, layout));
        };
    }

    private static String line(List<Object> row) {
        return row.stream().map(String::valueOf).collect(Collectors.joining(", ", "", "\n"));
    }

    private static <T> List<List<Object>> rows(List<Answer<T>> answers, Layout<T> layout) {
        List<List<Object>> rows = new ArrayList<>();
        for (Answer<T> answer : answers) {
            answer.answer().ifPresent(one -> rows.add(layout.cells.apply(answer.endpoint(), one)));
        }
        return rows;
    }

    private static <T> List<Map<String, Object>> objects(
            List<Answer<T>> answers, Layout<T> layout) {
        List<Map<String, Object>> objects = new ArrayList<>();
        for (Answer<T> answer : answers) {
            answer.answer()
                    .ifPresent(one -> objects.add(layout.json.apply(answer.endpoint(), one)));
        }
        return objects;
    }
}
