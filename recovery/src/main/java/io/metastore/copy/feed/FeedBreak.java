package io.metastore.copy.feed;

/** The feed cannot continue at its position. The message says why. */
public final class FeedBreak extends Exception {
    private static final long serialVersionUID = 1L;

    /** Whether the cluster has another history, and not only a gap. */
    public final boolean otherHistory;

    public FeedBreak(boolean otherHistory, String reason) {
        super(reason);
        this.otherHistory = otherHistory;
    }
}
