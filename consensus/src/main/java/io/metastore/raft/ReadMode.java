package io.metastore.raft;

/** How a leader confirms that it still leads before it answers a linearizable read. */
public enum ReadMode {
    /** It asks a majority, once for all waiting reads. */
    INDEX,
    /**
     * It trusts its clock: a majority answered it recently and will not elect another leader before
     * the election timeout. This saves the question, but a read may be stale when the clocks of
     * members run at different speeds.
     */
    LEASE
}
