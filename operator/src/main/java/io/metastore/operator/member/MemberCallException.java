package io.metastore.operator.member;

import io.grpc.Status;

/** A member rejected a call or did not answer. The call may still have taken effect. */
public final class MemberCallException extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public MemberCallException(String call, String address, Throwable cause) {
        super("%s at %s: %s".formatted(call, address, cause.getMessage()), cause);
    }

    /** How the call has ended. */
    public Status status() {
        return Status.fromThrowable(this);
    }
}
