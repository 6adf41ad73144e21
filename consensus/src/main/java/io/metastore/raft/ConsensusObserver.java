package io.metastore.raft;

/** Receives measurements of what a member writes and sends. Any thread; must not block. */
public interface ConsensusObserver {
    /** Ignores all measurements. */
    ConsensusObserver NONE = new ConsensusObserver() {};

    /** Entries have been written to the log and synced. */
    default void logWritten(long nanos, long bytes) {}

    /** The transfer of a snapshot has begun or come further. */
    default void snapshotProgressed(SnapshotTransfer transfer) {}

    /** An attempt to transfer a snapshot has ended. */
    default void snapshotEnded(SnapshotTransfer transfer, boolean complete) {}

    /** The log has grown by this much since a snapshot was due, for members that catch up. */
    default void logKept(long bytes) {}

    /** The log is not kept any longer for a member that has not caught up. */
    default void logGivenUp() {}

    /** The entries on their way to followers take so much more memory, or less. */
    default void sending(long moreBytes) {}

    /** A message was sent to a member; 0 when the receiver is no member. */
    default void sent(long memberId, long bytes) {}

    /** A message was received from a member; 0 when the sender is no member. */
    default void received(long memberId, long bytes) {}

    /** A message did not reach a member or was not answered in time. */
    default void sendFailed(long memberId) {}

    /** A connection to the peer port was closed because there were too many. */
    default void connectionDropped() {}

    /** A member was rejected because its certificate is for another address. */
    default void connectionRejected() {}

    /** This leader sent a heartbeat more than one interval late. */
    default void heartbeatLate() {}
}
