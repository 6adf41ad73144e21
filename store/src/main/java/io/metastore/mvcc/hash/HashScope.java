package io.metastore.mvcc.hash;

/**
 * Selects the history rows that a hash covers.
 *
 * @param finished the compact revision whose rows have all been removed from the view; -1 if there
 *     is none
 * @param compact the compact revision that the hash refers to, at least {@code finished}; -1 if
 *     there is none
 * @param revision the last revision to hash; negative for no rows
 * @param kept which rows at {@code revision} exclude older ones from the hash
 */
record HashScope(long finished, long compact, long revision, Kept kept) {
    /**
     * Of the rows at or below the compact revision, a hash covers those that a compaction to the
     * hashed revision would keep. If such a compaction would keep nothing, the hash covers what the
     * compaction to the compact revision keeps. etcd decides in two ways whether it would keep
     * anything.
     */
    enum Kept {
        /** Only live keys count: for a hash that a client or member requests. */
        LIVING,
        /**
         * Tombstones at exactly the revision also count: for the hash that a compaction computes.
         */
        LIVING_OR_JUST_DELETED
    }
}
