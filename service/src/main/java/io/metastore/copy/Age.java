package io.metastore.copy;

/**
 * The age of the newest moment that a copy has. A clock that jumps makes it too large for a while,
 * but never too small. Any thread.
 */
public final class Age {
    private final Host host;
    private long momentMillis;
    private long seenSteadyMillis;

    public Age(Host host) {
        this.host = host;
        this.seenSteadyMillis = host.steadyMillis();
    }

    /**
     * Notes the newest moment.
     *
     * @param wallMillis 0 if the copy has none, which counts from the last one or the start
     */
    public synchronized void reached(long wallMillis) {
        if (wallMillis != momentMillis && wallMillis != 0) {
            seenSteadyMillis = host.steadyMillis();
        }
        momentMillis = wallMillis;
    }

    public synchronized long millis() {
        return Math.max(
                host.steadyMillis() - seenSteadyMillis,
                momentMillis == 0 ? 0 : Math.abs(host.wallMillis() - momentMillis));
    }

    /** Such as "3 s old". */
    public synchronized String text(String old) {
        long ahead = (momentMillis - host.wallMillis()) / 1000;
        return ahead > 0
                ? "%d s in the future; a clock is wrong or was set back".formatted(ahead)
                : "%d s %s".formatted(millis() / 1000, old);
    }
}
