package io.metastore.client.grpc;

/** How a member is asked to send the large responses of a watch. See {@link WatchMessage}. */
public enum WatchForm {
    /**
     * Usual for etcd, which measures a fragment anew for each event. That takes it a minute for
     * 45,000 deletions.
     */
    WHOLE(false, 48 << 20),

    /** Usual for MetaStore, and for etcd if 1,000 revisions are too large for memory. */
    FRAGMENTS(true, Integer.MAX_VALUE),

    /** For a response of etcd that is too large, and has too many events for fragments. */
    UNLIMITED(false, Integer.MAX_VALUE);

    private final boolean fragments;
    private final int bytesMax;

    WatchForm(boolean fragments, int bytesMax) {
        this.fragments = fragments;
        this.bytesMax = bytesMax;
    }

    public boolean hasFragments() {
        return fragments;
    }

    /** The largest response that a client with little memory takes. */
    public int bytesMax() {
        return bytesMax;
    }
}
