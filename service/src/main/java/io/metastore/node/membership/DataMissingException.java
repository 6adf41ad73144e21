package io.metastore.node.membership;

/** The cluster knows that this member has served, but its data directory is empty. */
public final class DataMissingException extends IllegalStateException {
    private static final long serialVersionUID = 1L;

    private final long memberId;

    DataMissingException(long memberId, String message) {
        super(message);
        this.memberId = memberId;
    }

    public long memberId() {
        return memberId;
    }
}
