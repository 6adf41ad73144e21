package io.metastore.feed;

/**
 * A restore and a forced promotion continue far ahead, because clients have seen revisions that are
 * lost. Those must not come again with other changes.
 */
public final class RevisionJump {
    /** No cluster makes this many revisions unseen. */
    public static final long SIZE = 1_000_000_000;

    private RevisionJump() {}

    /** A round number, which stays the same while the old cluster goes on for a while. */
    public static long from(long revision) {
        return (revision / SIZE + 2) * SIZE;
    }
}
