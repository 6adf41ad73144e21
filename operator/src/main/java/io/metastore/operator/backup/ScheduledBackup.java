package io.metastore.operator.backup;

import java.time.Instant;

/**
 * An existing scheduled backup.
 *
 * @param due the scheduled time
 * @param recent whether it is known to have been made since the present lineage began
 */
public record ScheduledBackup(String name, Instant due, String file, State state, boolean recent) {
    /** The state of a backup. */
    public enum State {
        UNFINISHED,
        COMPLETED,
        FAILED
    }
}
