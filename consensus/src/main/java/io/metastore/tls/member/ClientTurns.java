package io.metastore.tls.member;

import io.metastore.sharing.FairQueue;
import org.jspecify.annotations.Nullable;

/**
 * Work that waits. Clients take turns, so that one that opens many connections does not delay the
 * others. Any thread.
 */
public final class ClientTurns {
    private final int perClientMax;
    private final long max;

    private final FairQueue<Runnable> waiting = new FairQueue<>();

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
        if (waiting.size() >= max || waiting.size(client) >= perClientMax) {
            return false;
        }
        waiting.add(client, work);
        return true;
    }

    /** Removes the next work, or returns null if there is none. */
    public synchronized @Nullable Runnable poll() {
        String client = waiting.next((any, work) -> true);
        return client == null ? null : waiting.take(client);
    }
}
