package io.metastore.peer;

/**
 * How a process introduces itself to the other end of a connection.
 *
 * @param cluster name that all members of a cluster share
 * @param memberId id of the member; 0 for a process that is no member
 */
public record PeerIdentity(String cluster, long memberId) {
    /** A process that is no member of any cluster. */
    public static final PeerIdentity STRANGER = new PeerIdentity("", 0);

    boolean isStranger() {
        return memberId == 0;
    }
}
