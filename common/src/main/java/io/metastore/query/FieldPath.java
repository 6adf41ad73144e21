package io.metastore.query;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.MissingNode;
import io.metastore.kubernetes.DecodedObject;
import java.util.List;

/**
 * The way to a field. At a list, a number chooses an element, and a name continues in all of them.
 *
 * @param text as the user wrote it
 */
record FieldPath(String text, List<String> names) {
    private static final int INDEX_DIGITS_MAX = 9;

    /** The names up to the first one that may choose an element, which needs the whole list. */
    List<String> needed() {
        return names.stream().takeWhile(name -> !isIndex(name)).toList();
    }

    /** The field, a list of what several elements have there, or the missing node. */
    JsonNode in(JsonNode object) {
        return from(object, 0);
    }

    /** Whether the field may be among those that the JSON of the object lacks. */
    boolean mayBeHiddenIn(DecodedObject object) {
        return mayBeHidden(object, object.json(), 0);
    }

    private boolean mayBeHidden(DecodedObject object, JsonNode node, int step) {
        if (step == names.size()) {
            return false;
        }
        String name = names.get(step);
        if (!node.isArray()) {
            return object.mayHide(node, name) || mayBeHidden(object, node.path(name), step + 1);
        }
        return isIndex(name)
                ? mayBeHidden(object, node.path(Integer.parseInt(name)), step + 1)
                : node.valueStream().anyMatch(element -> mayBeHidden(object, element, step));
    }

    private JsonNode from(JsonNode node, int step) {
        if (step == names.size()) {
            return node;
        }
        String name = names.get(step);
        if (!node.isArray()) {
            return from(node.path(name), step + 1);
        }
        if (isIndex(name)) {
            return from(node.path(Integer.parseInt(name)), step + 1);
        }
        ArrayNode all = JsonNodeFactory.instance.arrayNode();
        for (JsonNode element : node) {
            JsonNode found = from(element, step);
            if (found instanceof ArrayNode list) {
                all.addAll(list);
            } else if (!found.isMissingNode() && !found.isNull()) {
                all.add(found);
            }
        }
        return all.isEmpty() ? MissingNode.getInstance() : all;
    }

    static boolean isIndex(String name) {
        return !name.isEmpty()
                && name.length() <= INDEX_DIGITS_MAX
                && name.chars().allMatch(digit -> digit >= '0' && digit <= '9');
    }
}
