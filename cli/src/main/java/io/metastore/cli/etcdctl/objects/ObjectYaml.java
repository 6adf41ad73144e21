package io.metastore.cli.etcdctl.objects;

import com.fasterxml.jackson.databind.JsonNode;
import io.metastore.text.ControlCharacters;
import java.io.StringWriter;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import org.yaml.snakeyaml.DumperOptions;
import org.yaml.snakeyaml.DumperOptions.FlowStyle;
import org.yaml.snakeyaml.DumperOptions.ScalarStyle;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.nodes.MappingNode;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.NodeTuple;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.SequenceNode;
import org.yaml.snakeyaml.nodes.Tag;

/**
 * Writes YAML that kubectl reads back unchanged, and that has no character which a terminal obeys.
 */
public final class ObjectYaml {
    /**
     * Strings that SnakeYAML may leave unquoted although kubectl would misread them, such as y and
     * 0o17.
     */
    private static final Pattern MISREAD =
            Pattern.compile("(?is)[yn=]|[-+.\\d][-+._\\dxoa-f]*|\\s.*");

    private ObjectYaml() {}

    /** Sorts the fields by name, as kubectl does. */
    public static String of(JsonNode json) {
        var options = new DumperOptions();
        options.setSplitLines(false);
        var text = new StringWriter();
        new Yaml(options).serialize(node(json), text);
        // Such characters are only within double quotes, where YAML has the escapes of JSON.
        return ControlCharacters.escapedInLines(text.toString());
    }

    private static Node node(JsonNode json) {
        if (json.isObject()) {
            List<NodeTuple> fields =
                    json.propertyStream()
                            .sorted(Map.Entry.comparingByKey())
                            .map(
                                    field ->
                                            new NodeTuple(
                                                    string(field.getKey()), node(field.getValue())))
                            .toList();
            return new MappingNode(Tag.MAP, fields, FlowStyle.BLOCK);
        }
        if (json.isArray()) {
            return new SequenceNode(
                    Tag.SEQ, json.valueStream().map(ObjectYaml::node).toList(), FlowStyle.BLOCK);
        }
        if (json.isTextual()) {
            return string(json.asText());
        }
        Tag tag =
                switch (json.getNodeType()) {
                    case BOOLEAN -> Tag.BOOL;
                    case NUMBER -> json.isIntegralNumber() ? Tag.INT : Tag.FLOAT;
                    default -> Tag.NULL;
                };
        return new ScalarNode(tag, json.asText(), null, null, ScalarStyle.PLAIN);
    }

    private static Node string(String text) {
        ScalarStyle style = text.contains("\n") ? ScalarStyle.LITERAL : ScalarStyle.PLAIN;
        if (MISREAD.matcher(text).matches()
                || text.contains("\uFEFF")
                || !ControlCharacters.escapedInLines(text).equals(text)) {
            style = ScalarStyle.DOUBLE_QUOTED;
        }
        return new ScalarNode(Tag.STR, text, null, null, style);
    }
}
