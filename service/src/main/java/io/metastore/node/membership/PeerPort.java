package io.metastore.node.membership;

/** Which new members can connect to this one. */
public enum PeerPort {
    /** All, as far as this member knows. */
    OPEN,
    /** Those on this machine. */
    LOCAL,
    /**
     * None, without a proxy: it listens on this machine alone, and its peer URL is another address.
     */
    CLOSED
}
