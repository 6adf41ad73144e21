package io.metastore.raft;

/** How far {@link Consensus#dropLog} goes. */
public enum LogDrop {
    /** Takes a snapshot first. A member that is far behind then needs that snapshot. */
    ALL,
    /** The same, but a leader does nothing while it keeps its log for another member. */
    UNLESS_NEEDED,
    /** Takes no snapshot, because the disk has no room for one. */
    UP_TO_LAST_SNAPSHOT
}
