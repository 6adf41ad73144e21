package io.metastore.peer;

/** Counts what is exchanged with other members. Any thread; must not block. */
public interface PeerTraffic {
    /** Ignores everything. */
    PeerTraffic NONE = new PeerTraffic() {};

    /** A frame was written to a connection. The member id is 0 if the other end is no member. */
    default void sent(long memberId, long bytes) {}

    /** A frame was received. The member id is 0 if the other end is no member. */
    default void received(long memberId, long bytes) {}

    /** A connection that this member had opened to another one has ended. */
    default void disconnected(long memberId) {}

    /** A connection to the peer port was closed because there were too many. */
    default void connectionDropped() {}

    /** A member was rejected because its certificate is for another address. */
    default void connectionRejected() {}
}
