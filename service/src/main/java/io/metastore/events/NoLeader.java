package io.metastore.events;

import io.metastore.log.LogLine;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** A time without a leader, and what has been logged about it. */
final class NoLeader {
    private @Nullable Moment since;

    /** Since when there has also been a majority that could elect a leader. */
    private @Nullable Moment electable;

    private boolean told;

    /**
     * There is no leader now.
     *
     * @param majority whether enough members are reachable to elect a leader. If not, the
     *     unreachable members are reported instead
     * @param patienceMillis the time that an election may take
     */
    List<LogLine> see(boolean majority, long patienceMillis, Moment now) {
        since = since == null ? now : since;
        if (!majority) {
            electable = null;
            return List.of();
        }
        electable = electable == null ? now : electable;
        if (told || now.millisSince(electable) < patienceMillis) {
            return List.of();
        }
        told = true;
        return List.of(
                LogLine.error(
                                "no leader since %s: reads and writes fail until one is elected"
                                        .formatted(since.clock()))
                        .fact("since", since.time())
                        .event("no-leader"));
    }

    /** There is a leader again. */
    void end() {
        since = null;
        electable = null;
    }

    /** The new leader has been logged, too. */
    void forget() {
        end();
        told = false;
    }

    /** When it began; null if there is a leader. */
    @Nullable Moment since() {
        return since;
    }

    boolean isTold() {
        return told;
    }
}
