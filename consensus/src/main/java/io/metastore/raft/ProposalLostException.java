package io.metastore.raft;

/**
 * The entry may or may not be committed, for example because leadership was lost in the meantime.
 */
public final class ProposalLostException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ProposalLostException(String message) {
        super(message);
    }

    public ProposalLostException(String message, Throwable cause) {
        super(message, cause);
    }
}
