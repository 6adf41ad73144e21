package io.metastore.operator.member;

import io.grpc.Status;
import io.metastore.api.ErrorReasons;
import io.metastore.api.admin.ErrorReason;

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

    /** Why the member has refused the call. */
    public ErrorReason reason() {
        return reasonOf(this);
    }

    static ErrorReason reasonOf(Throwable failure) {
        return ErrorReasons.of(failure).orElse(ErrorReason.REASON_UNSPECIFIED);
    }
}
