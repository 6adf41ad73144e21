package io.metastore.raft;

/** The data of this member is not that of its cluster. The message says what to do. */
public final class OtherLineageException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    private final boolean repairable;

    public OtherLineageException(String message, boolean repairable) {
        super(message);
        this.repairable = repairable;
    }

    /**
     * Whether the cluster may replace the member. Otherwise a person must say which data is right.
     */
    public boolean isRepairable() {
        return repairable;
    }
}
