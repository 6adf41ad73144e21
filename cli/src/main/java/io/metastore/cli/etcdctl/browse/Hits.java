package io.metastore.cli.etcdctl.browse;

import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.cli.command.Invocation;
import io.metastore.cli.output.Answer;
import io.metastore.cli.output.GoJson;
import io.metastore.cli.output.LineAnswer;
import io.metastore.cli.output.Lines;
import io.metastore.cli.tool.TextTable;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** Prints the keys that a search finds, as they arrive; a table when all have. */
final class Hits {
    private final Invocation call;
    private final List<String> selected;
    private final List<List<String>> table = new ArrayList<>();

    /**
     * @param selected the paths of the fields to show
     */
    Hits(Invocation call, List<String> selected) {
        this.call = call;
        this.selected = selected;
        table.add(row("key", selected));
    }

    /**
     * @param fields the selected fields as a JSON object; empty if none are selected
     */
    void add(KeyValue key, String fields) {
        var hit = new Hit(key, fields, selected);
        if (call.output().isTable()) {
            table.add(row(key.getKey().toStringUtf8(), hit.cells()));
        } else {
            call.print(hit);
        }
    }

    void end() {
        if (call.output().isTable()) {
            call.terminal().print(TextTable.of(table, false));
        }
    }

    private static List<String> row(String first, List<String> others) {
        return Stream.concat(Stream.of(first), others.stream()).toList();
    }

    /** Only a search that shows fields pays for loading the parser. */
    private static final class Parser {
        static final ObjectMapper JSON =
                new ObjectMapper()
                        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        .configure(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES, false);
    }

    private record Hit(KeyValue key, String fields, List<String> selected) implements Answer {

        @Override
        public void simple(Lines lines) {
            lines.columns(key.getKey(), cells());
        }

        @Override
        public String json(boolean hex) {
            Map<String, @Nullable Object> line = LineAnswer.fields(key);
            if (!fields.isEmpty()) {
                line.put("fields", new GoJson.Raw(fields));
            }
            return GoJson.readableLine(line);
        }

        List<String> cells() {
            if (selected.isEmpty()) {
                return List.of();
            }
            try {
                JsonNode object = Parser.JSON.readTree(fields);
                return selected.stream().map(path -> cell(object.path(path))).toList();
            } catch (JsonProcessingException e) {
                throw new UncheckedIOException(e);
            }
        }

        /** A text that would break the line or its columns stays JSON. */
        private static String cell(JsonNode field) {
            if (field.isNull()) {
                return "<none>";
            }
            boolean plain =
                    field.isTextual() && field.asText().chars().noneMatch(Character::isISOControl);
            return plain ? field.asText() : field.toString();
        }
    }
}
