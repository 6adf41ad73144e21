package io.metastore.api;

/** Entries in the errors of a member's status that etcd does not know. */
public final class OwnErrors {
    /** Is followed by what keeps the member from doing its work. */
    public static final String NOT_READY = "not ready: ";

    private OwnErrors() {}
}
