package io.metastore.cli.etcdctl.objects;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.metastore.cli.etcdctl.kv.LineDiff;
import io.metastore.undo.kubectl.ObjectContent;
import java.util.ArrayDeque;
import java.util.Deque;
import java.util.List;
import java.util.Map;

/**
 * The lines of YAML in which two versions of an object differ, with their neighbours and the fields
 * that they are in.
 */
public final class ObjectDiff {
    private static final int NEIGHBOURS = 2;

    /** Tools keep copies of a Secret in its annotations. */
    private static final List<String> SECRET_PARTS =
            List.of("/data", "/stringData", "/metadata/annotations");

    private ObjectDiff() {}

    /** Each line begins with a plus, a minus or a space. Three dots separate distant changes. */
    public static List<String> of(ObjectContent before, ObjectContent after, boolean showSecrets) {
        ObjectNode old = before.withoutNoise();
        ObjectNode changed = after.withoutNoise();
        if (!showSecrets && (before.isSecret() || after.isSecret())) {
            for (String part : SECRET_PARTS) {
                hide(old.at(part), after.json().at(part), "(hidden, old)");
                hide(changed.at(part), before.json().at(part), "(hidden, new)");
            }
        }
        return excerpt(
                LineDiff.aligned(old.isEmpty() ? "" : ObjectYaml.of(old), ObjectYaml.of(changed)));
    }

    private static void hide(JsonNode part, JsonNode other, String ifDifferent) {
        if (part instanceof ObjectNode values) {
            for (Map.Entry<String, JsonNode> field : List.copyOf(values.properties())) {
                boolean differs =
                        other.has(field.getKey())
                                && !other.path(field.getKey()).equals(field.getValue());
                values.put(field.getKey(), differs ? ifDifferent : "(hidden)");
            }
        }
    }

    private static List<String> excerpt(List<String> lines) {
        Deque<String> shown = new ArrayDeque<>();
        int depthBelow = 0;
        int shownLine = 0;
        for (int i = lines.size() - 1; i >= 0; i--) {
            String line = lines.get(i);
            boolean near =
                    lines
                            .subList(
                                    Math.max(0, i - NEIGHBOURS),
                                    Math.min(lines.size(), i + NEIGHBOURS + 1))
                            .stream()
                            .anyMatch(other -> !other.startsWith(" "));
            if (near || depth(line) < depthBelow) {
                if (near && shownLine > i + 1) {
                    shown.addFirst(" ...");
                }
                shownLine = i;
                shown.addFirst(line);
                depthBelow = depth(line);
            }
        }
        return List.copyOf(shown);
    }

    /** An item of a list is indented like the list's name, but counts as deeper. */
    private static int depth(String line) {
        String text = line.substring(1).stripLeading();
        return text.isEmpty()
                ? Integer.MAX_VALUE
                : line.length() - 1 - text.length() + (text.startsWith("- ") ? 1 : 0);
    }
}
