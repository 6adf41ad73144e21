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
    private final Class<V> type;
    private final RowTree rows;

    private PersistentMap(Class<V> type, RowTree rows) {
        this.type = type;
        this.rows = rows;
    }

    public static <V> PersistentMap<V> empty(Class<V> type) {
        return new PersistentMap<>(type, RowTree.EMPTY);
    }

    public @Nullable V get(String name) {
        return type.cast(rows.get(name.getBytes(UTF_8)));
    }

    public int size() {
        return Math.toIntExact(rows.size());
    }

    /** Adds or replaces an entry. */
    public PersistentMap<V> with(String name, V value) {
        RowTree.Editor editor = rows.edit();
        editor.put(name.getBytes(UTF_8), value);
        return new PersistentMap<>(type, editor.build());
    }

    public PersistentMap<V> without(String name) {
        RowTree.Editor editor = rows.edit();
        editor.remove(name.getBytes(UTF_8));
        return new PersistentMap<>(type, editor.build());
    }

    /** All names, ascending. */
    public List<String> names() {
        List<String> names = new ArrayList<>();
        forEach((name, value) -> names.add(name));
        return names;
    }

    /** Visits all entries in the order of their names. */
    public void forEach(BiConsumer<String, V> visitor) {
        RowTree.Walk all = rows.walk(new byte[0], null, Direction.FORWARD);
        while (all.next()) {
            visitor.accept(new String(all.key(), UTF_8), type.cast(all.value()));
        }
    }
}
