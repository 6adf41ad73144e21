package io.metastore.node.replication;

import java.util.HashMap;
import java.util.Map;

/**
 * Spreads out the large writes of each client while others write. Writing a megabyte takes longer
 * than a hundred small entries, and all entries after it wait. Guarded by the lock of {@link
 * Proposals}.
 */
final class LargeWrites {
    /** Smaller writes are not large. */
    static final int BYTES_MIN = 256 << 10;

    /** A client is alone if no other has written anything for so long. */
    static final long ALONE_NANOS = 1_000_000_000L;

    /**
     * A client catches up on so much if its write was taken late. While only large writes wait,
     * nothing but a timer looks for them.
     */
    private static final long LATE_NANOS_MAX = 100_000_000L;

    private final int bytesPerSecond;

    /** Clients whose next large write has to wait, with its time. */
    private final Map<String, Long> next = new HashMap<>();

    private String latest = "";
    private long latestNanos;
    private long othersNanos;
    private boolean others;

    /**
     * @param bytesPerSecond what each client may write
     */
    LargeWrites(int bytesPerSecond) {
        this.bytesPerSecond = bytesPerSecond;
    }

    /** Notes that a client wants to write; an empty name stands for the member itself. */
    void arrived(String client, long now) {
        if (client.isEmpty()) {
            return;
        }
        if (!latest.equals(client)) {
            others = !latest.isEmpty();
            othersNanos = latestNanos;
            latest = client;
        }
        latestNanos = now;
    }

    /** Whether the next command of a client has to wait for its time. */
    boolean mustWait(PendingCommand command, long now) {
        if (command.sizeBytes() < BYTES_MIN || next.isEmpty()) {
            return false;
        }
        Long time = next.get(command.client());
        return time != null && now - time < 0 && !isAlone(command.client(), now);
    }

    private boolean isAlone(String client, long now) {
        return latest.equals(client)
                ? !others || now - othersNanos >= ALONE_NANOS
                : now - latestNanos >= ALONE_NANOS;
    }

    /** Notes that a command is being written. */
    void taken(PendingCommand command, long now) {
        if (command.sizeBytes() < BYTES_MIN) {
            return;
        }
        next.values().removeIf(time -> now - time >= ALONE_NANOS);
        long due = next.getOrDefault(command.client(), now);
        long late = Math.min(LATE_NANOS_MAX, now - later(due, command.startNanos()));
        long pause = command.sizeBytes() * 1_000_000_000L / bytesPerSecond;
        next.put(command.client(), now - Math.max(0, late) + Math.min(pause, ALONE_NANOS));
    }

    private static long later(long one, long other) {
        return one - other > 0 ? one : other;
    }
}
