package io.metastore.engine.memory;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.metastore.engine.Direction;
import java.util.ArrayList;
import java.util.List;
import java.util.function.BiConsumer;
import org.jspecify.annotations.Nullable;

/**
 * An immutable map from names to objects, on the tree of the memory engine. A change returns a new
 * map that shares all nodes but one path with this one, so it takes logarithmic time. Names are
 * ordered by their bytes in UTF-8. Any thread.
 */
public final class PersistentMap<V> {
    private static final int NODE_ENTRIES_MAX = 32;

    private final Class<V> type;
    private final TreeNode root;

    /** No node of the tree has a higher one, so a change in the next epoch copies what it edits. */
    private final long epoch;

    private PersistentMap(Class<V> type, TreeNode root, long epoch) {
        this.type = type;
        this.root = root;
        this.epoch = epoch;
    }

    public static <V> PersistentMap<V> empty(Class<V> type) {
        return new PersistentMap<>(type, new Leaf(0, NODE_ENTRIES_MAX), 0);
    }

    public @Nullable V get(String name) {
        return type.cast(root.stored(name.getBytes(UTF_8)));
    }

    public int size() {
        return Math.toIntExact(root.count());
    }

    /** Adds or replaces an entry. */
    public PersistentMap<V> with(String name, V value) {
        var editor = new TreeEditor(root, epoch + 1);
        editor.put(name.getBytes(UTF_8), value);
        return new PersistentMap<>(type, editor.root(), epoch + 1);
    }

    public PersistentMap<V> without(String name) {
        var editor = new TreeEditor(root, epoch + 1);
        editor.remove(name.getBytes(UTF_8));
        return new PersistentMap<>(type, editor.root(), epoch + 1);
    }

    /** All names, ascending. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        forEach((name, value) -> names.add(name));
        return names;
    }

    /** Visits all entries in the order of their names. */
    public void forEach(BiConsumer<String, V> visitor) {
        try (var rows = new TreeCursor(root, new byte[0], null, Direction.FORWARD)) {
            while (rows.next()) {
                visitor.accept(new String(rows.key(), UTF_8), type.cast(rows.stored()));
            }
        }
    }
}
