package io.metastore.watch;

/** The time that the events of a tenant take. Any thread. */
public interface WatchTime {
    /** For "default", which is not charged. */
    WatchTime FREE = new WatchTime() {};

    default long nanoTime() {
        return 0;
    }

    /** A stream has been sending since then. */
    default void sent(long sinceNanos, boolean fromHistory) {}

    /**
     * Whether events have taken so much that the next ones must be read from the history, at its
     * pace.
     */
    default boolean isOverdue() {
        return false;
    }
}
