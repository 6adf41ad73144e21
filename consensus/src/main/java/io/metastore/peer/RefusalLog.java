package io.metastore.peer;

import io.metastore.log.LogLine;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.stream.Collectors;
import org.jboss.logging.Logger;

/**
 * Reports why the addresses of a member give no connection, once for each reason. A refusal that
 * does not last, such as that of a member which has not heard of a new one yet, is not worth a
 * line. Any thread.
 */
final class RefusalLog {
    private static final Logger LOG = Logger.getLogger(RefusalLog.class);
    private static final long LASTING_NANOS = TimeUnit.SECONDS.toNanos(5);

    /** For one outage. */
    private static final int LINES_MAX = 64;

    private final LongSupplier nanoTime;
    private final Consumer<LogLine> lines;
    private final Set<String> reported = new HashSet<>();

    /** Since when each address has failed for its present reason. */
    private Map<Map.Entry<String, String>, Long> sinceNanos = Map.of();

    private String inUse = "";

    RefusalLog() {
        this(System::nanoTime, line -> line.to(LOG));
    }

    RefusalLog(LongSupplier nanoTime, Consumer<LogLine> lines) {
        this.nanoTime = nanoTime;
        this.lines = lines;
    }

    /** All addresses have failed, for these reasons. */
    synchronized void refused(Map<String, String> reasonsNow) {
        long now = nanoTime.getAsLong();
        Map<Map.Entry<String, String>, Long> before = sinceNanos;
        sinceNanos = new HashMap<>();
        reasonsNow.forEach(
                (address, reason) -> {
                    long since = before.getOrDefault(Map.entry(address, reason), now);
                    sinceNanos.put(Map.entry(address, reason), since);
                    if (now - since >= LASTING_NANOS
                            && reported.size() < LINES_MAX
                            && reported.add(address + " " + reason)) {
                        lines.accept(
                                LogLine.warn(
                                                "no connection to the member at %s: %s"
                                                        .formatted(address, reason))
                                        .fact("url", url(address))
                                        .fact("reason", reason));
                    }
                });
    }

    /**
     * One address works. If others were tried in vain, the administrator has less redundancy than
     * planned.
     */
    synchronized void accepted(String address, Map<String, String> others) {
        if (!others.isEmpty() && !address.equals(inUse)) {
            String failed =
                    others.entrySet().stream()
                            .map(other -> other.getKey() + ": " + other.getValue())
                            .collect(Collectors.joining("; "));
            lines.accept(
                    LogLine.info(
                                    "connected to the member at %s, but not at %s"
                                            .formatted(address, failed))
                            .fact("url", url(address)));
        }
        inUse = address;
        sinceNanos = Map.of();
        reported.clear();
    }

    /** The URL without the IP address that may follow it. */
    private static String url(String address) {
        return address.split(" ", 2)[0];
    }
}
