package io.metastore.copy.feed;

/** The feed cannot continue at its position. The message says why. */
public final class FeedBreak extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether the cluster has another lineage, and not only a gap. */
    public final boolean otherLineage;

    public FeedBreak(boolean otherLineage, String reason) {
        super(reason);
        this.otherLineage = otherLineage;
    }
}
