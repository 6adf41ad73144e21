package io.metastore.copy;

import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * The age of the newest moment that a copy has. For a moment that this process has seen, a clock
 * that jumps makes it too large for a while, but never too small. Any thread.
 */
public final class Age {
    /** Those of a day, at four in a second. */
    private static final int WAITING_MAX = 350_000;

    private final Platform platform;

    /** The steady time of the moments that are on their way to the copy, the oldest first. */
    private final Map<Long, Long> waiting = new LinkedHashMap<>();

    private long momentMillis;
    private long seenSteadyMillis;

    public Age(Platform platform) {
        this.platform = platform;
        this.seenSteadyMillis = platform.steadyMillis();
    }

    /** This process sees a moment now, which the copy will reach later. */
    public synchronized void expect(long wallMillis) {
        if (waiting.size() < WAITING_MAX) {
            waiting.putIfAbsent(wallMillis, platform.steadyMillis());
        }
    }

    /**
     * Notes the newest moment.
     *
     * @param wallMillis 0 if the copy has none, which counts from the last one or the start
     */
    public synchronized void reached(long wallMillis) {
        if (wallMillis != momentMillis && wallMillis != 0) {
            seenSteadyMillis = waiting.getOrDefault(wallMillis, platform.steadyMillis());
            for (Iterator<Long> oldest = waiting.keySet().iterator();
                    waiting.containsKey(wallMillis);
                    oldest.remove()) {
                oldest.next();
            }
        }
        momentMillis = wallMillis;
    }

    public synchronized long millis() {
        return Math.max(
                platform.steadyMillis() - seenSteadyMillis,
                momentMillis == 0 ? 0 : Math.abs(platform.wallMillis() - momentMillis));
    }

    /** Such as "3 s old". */
    public synchronized String text(String old) {
        long ahead = (momentMillis - platform.wallMillis()) / 1000;
        return ahead > 0
                ? "%d s in the future; a clock is wrong or was set back".formatted(ahead)
                : "%d s %s".formatted(millis() / 1000, old);
    }
}
