package io.metastore.watch;

import io.metastore.log.LogLine;
import io.metastore.log.Occasional;
import io.metastore.mvcc.row.KeyRange;
import io.metastore.turns.Budget;
import java.time.Duration;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;
import java.util.function.Consumer;
import java.util.function.LongSupplier;

/**
 * Decides whether a tenant may have another watcher, and tells the log which limit has refused or
 * canceled one. Waiting would not help at these limits, because watchers stay. Any thread.
 */
public final class WatchQuota {
    private static final String OF_STREAM =
            "a watcher was refused, because its stream has %d; use more streams, or raise max-watchers-per-stream";
    private static final String OF_ALL =
            "a watcher was refused at the limit of %d watchers, or at that of all tenants together;"
                    + " raise max-watchers, and for a tenant also its --watchers";
    private static final String LONG_KEYS =
            "a watcher was refused, because the long keys of watchers may take only %d bytes;"
                    + " watch shorter keys or prefixes, or give the member more memory";
    private static final String PREVIOUS =
            "a watcher was canceled, because the previous values of revision %d exceed a third of message-memory-bytes, or 1 GiB;"
                    + " delete fewer keys at once, watch without previous values, or raise that setting";

    private final Budget watchers;
    private final Budget keyBytes;
    private final Consumer<LogLine> log;
    private final LongSupplier nanoTime;

    /** By the text of the warning. Clients decide how often there is a reason for one. */
    private final Map<String, Occasional> warnings = new ConcurrentHashMap<>();

    /**
     * Takes the tenant's parts of the member's number of watchers, and of its memory for long keys.
     */
    public WatchQuota(
            Budget watchers, Budget keyBytes, Consumer<LogLine> log, LongSupplier nanoTime) {
        this.watchers = watchers;
        this.keyBytes = keyBytes;
        this.log = log;
        this.nanoTime = nanoTime;
    }

    /** A tenant always gets its first watcher, however many the others have. */
    boolean admits(KeyRange range, int ofStream, int ofStreamMax) {
        if (ofStream >= ofStreamMax) {
            warn(OF_STREAM, ofStream);
        } else if (watchers.usedBytes() > 0 && watchers.freeBytes() <= 0) {
            warn(OF_ALL, watchers.limitBytes());
        } else if (WatcherSpec.keyBytes(range) > Math.max(0, keyBytes.freeBytes())) {
            warn(LONG_KEYS, keyBytes.limitBytes());
        } else {
            return true;
        }
        return false;
    }

    /** Counts a watcher that comes (1) or goes (-1). */
    void count(KeyRange range, int more) {
        watchers.add(more);
        keyBytes.add(more * WatcherSpec.keyBytes(range));
    }

    void previousValuesTooLarge(long revision) {
        warn(PREVIOUS, revision);
    }

    private void warn(String text, long number) {
        Occasional lines =
                warnings.computeIfAbsent(
                        text, first -> new Occasional(Duration.ofMinutes(1), nanoTime));
        if (lines.takeTurn()) {
            log.accept(LogLine.warn(text.formatted(number)));
        }
    }
}
