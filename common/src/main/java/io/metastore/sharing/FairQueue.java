package io.metastore.sharing;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BiPredicate;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * What waits, in a line for each client. Clients take turns, so that one that sends much does not
 * delay the others. Its owner limits and guards it.
 */
public final class FairQueue<T> {
    /** None is empty. The next turn belongs to the first. */
    private final Map<String, Deque<T>> lines = new LinkedHashMap<>();

    private int size;

    public int size() {
        return size;
    }

    public int size(String client) {
        Deque<T> line = lines.get(client);
        return line == null ? 0 : line.size();
    }

    /** How many clients wait. */
    public int clients() {
        return lines.size();
    }

    public void add(String client, T item) {
        lineOf(client).addLast(item);
        size++;
    }

    /** Adds an item before the client's others. */
    public void putBack(String client, T item) {
        lineOf(client).addFirst(item);
        size++;
    }

    private Deque<T> lineOf(String client) {
        return lines.computeIfAbsent(client, added -> new ArrayDeque<>());
    }

    /** Whose turn it is, among the clients whose first item is ready. */
    public @Nullable String next(BiPredicate<String, T> ready) {
        for (var line : lines.entrySet()) {
            if (ready.test(line.getKey(), line.getValue().element())) {
                return line.getKey();
            }
        }
        return null;
    }

    public @Nullable T first(String client) {
        Deque<T> line = lines.get(client);
        return line == null ? null : line.element();
    }

    /** Removes the first item of a client that waits. Its next turn comes after all others. */
    public T take(String client) {
        Deque<T> line = Objects.requireNonNull(lines.remove(client));
        T item = line.remove();
        size--;
        if (!line.isEmpty()) {
            lines.put(client, line);
        }
        return item;
    }

    /** Moves items from the front of each line, as long as they are due. */
    public void removeWhile(Predicate<T> due, List<T> removed) {
        for (Deque<T> line : lines.values()) {
            while (!line.isEmpty() && due.test(line.element())) {
                removed.add(line.remove());
                size--;
            }
        }
        lines.values().removeIf(Deque::isEmpty);
    }
}
