package io.metastore.kubernetes;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The fields of an object that a reader needs, by their names in JSON. Immutable. */
public final class FieldTree {
    private final Map<String, FieldTree> children = new HashMap<>();
    private boolean whole;

    private FieldTree() {}

    /** Each path leads to a field that is needed with all that is in it. Paths ignore lists. */
    public static FieldTree of(List<List<String>> paths) {
        var root = new FieldTree();
        for (List<String> path : paths) {
            FieldTree node = root;
            for (String name : path) {
                node = node.children.computeIfAbsent(name, absent -> new FieldTree());
            }
            node.whole = true;
        }
        return root;
    }

    /** Whether all that is below this place is needed. */
    public boolean isWhole() {
        return whole;
    }

    /** What is needed of a field; null if nothing is. */
    public @Nullable FieldTree child(String name) {
        return whole ? this : children.get(name);
    }
}
