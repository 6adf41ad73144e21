package io.metastore.tracing;

/** A part of the time of a request. Its name in lower case is the name of its span. */
public enum Phase {
    /** A write waits for a place in an entry. */
    QUEUE,
    /** Its entry is sent to the leader, replicated and synced, and waits for the apply thread. */
    LOG,
    /** The apply thread of this member carries out the entry, with all its commands. */
    APPLY,
    /** A linearizable read waits until this member is up to date. */
    READ_BARRIER
}
