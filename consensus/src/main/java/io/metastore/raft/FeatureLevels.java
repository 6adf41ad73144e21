package io.metastore.raft;

/**
 * The levels of the cluster that matter to Raft. The replicated state defines their numbers.
 *
 * @param logSegments from this level on, the log is kept in segments instead of RocksDB
 * @param lineages programs that can run at this level show their {@link Lineage} to other members
 */
public record FeatureLevels(int logSegments, int lineages) {
    /** For a group without levels, which never gets these features. */
    public static final FeatureLevels NEVER =
            new FeatureLevels(Integer.MAX_VALUE, Integer.MAX_VALUE);
}
