package io.metastore.node.runtime;

/** A request does not fit the state of the cluster, and had no effect. The message says why. */
public final class RejectedException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    /** The reason is for the user, and must have no secret. */
    public RejectedException(String reason) {
        super(reason, null, false, false);
    }

    /** For the audit log. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }
}
