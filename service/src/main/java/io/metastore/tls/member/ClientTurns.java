package io.metastore.tls.member;

import java.util.ArrayDeque;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Work that waits. Clients take turns, so that one that opens many connections does not delay the
 * others. Any thread.
 */
public final class ClientTurns {
    private final int perClientMax;
    private final long max;

    /** What waits, by client. The next turn belongs to the first client. */
    private final Map<String, Deque<Runnable>> lines = new LinkedHashMap<>();

    private int count;

    /**
     * All clients together may have ten times as much as one.
     *
     * @param perClientMax how much may wait for one client
     */
    public ClientTurns(int perClientMax) {
        this.perClientMax = perClientMax;
        this.max = 10L * perClientMax;
    }

    /**
     * Adds work, or returns false if there is too much.
     *
     * @param client its IP address
     */
    public synchronized boolean offer(String client, Runnable work) {
        Deque<Runnable> line = lines.get(client);
        if (count >= max || (line != null && line.size() >= perClientMax)) {
            return false;
        }
        lines.computeIfAbsent(client, added -> new ArrayDeque<>()).add(work);
        count++;
        return true;
    }

    /** Removes the next work, or returns null if there is none. */
    public synchronized @Nullable Runnable poll() {
        if (count == 0) {
            return null;
        }
        count--;
        String client = lines.keySet().iterator().next();
        Deque<Runnable> line = lines.remove(client);
        Runnable work = line.remove();
        if (!line.isEmpty()) {
            lines.put(client, line);
        }
        return work;
    }
}
