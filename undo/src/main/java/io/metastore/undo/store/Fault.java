package io.metastore.undo.store;

import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.EtcdError;
import io.metastore.api.EtcdException;
import java.util.Map;

/** The failures of a {@link Store} that an undo reacts to. */
public enum Fault {
    DENIED,
    COMPACTED,
    FUTURE_REVISION,
    LEASE_ENDED,
    /** Fewer keys at a time may succeed. */
    TOO_LARGE,
    /** The member, or the tenant's rate, asks to wait. */
    BUSY,
    /** Another attempt may succeed, and this one may have. */
    UNAVAILABLE,
    /** Another error of the store. */
    REFUSED,
    /** No answer of the store at all. */
    OTHER;

    private static final Map<String, Fault> BY_MESSAGE =
            Map.of(
                    EtcdError.COMPACTED.message(), COMPACTED,
                    EtcdError.FUTURE_REVISION.message(), FUTURE_REVISION,
                    EtcdError.LEASE_NOT_FOUND.message(), LEASE_ENDED,
                    EtcdError.TOO_MANY_OPS.message(), TOO_LARGE,
                    EtcdError.REQUEST_TOO_LARGE.message(), TOO_LARGE,
                    EtcdError.ANSWER_TOO_LARGE.message(), TOO_LARGE,
                    EtcdError.NO_SPACE.message(), REFUSED,
                    EtcdError.NOT_SUPPORTED_FOR_LEARNER.message(), UNAVAILABLE);

    public static Fault of(RuntimeException failure) {
        if (failure instanceof EtcdException known) {
            return of(known.error().toStatus());
        }
        return failure instanceof StatusRuntimeException known ? of(known.getStatus()) : OTHER;
    }

    private static Fault of(Status status) {
        return BY_MESSAGE.getOrDefault(
                String.valueOf(status.getDescription()),
                switch (status.getCode()) {
                    case PERMISSION_DENIED -> DENIED;
                    case RESOURCE_EXHAUSTED -> BUSY;
                    case UNAVAILABLE, DEADLINE_EXCEEDED -> UNAVAILABLE;
                    default -> REFUSED;
                });
    }

    /** Throws a failure again unless it is this fault. */
    public void expect(RuntimeException failure) {
        if (of(failure) != this) {
            throw failure;
        }
    }

    /** Whether waiting may help. */
    public boolean passes() {
        return this == BUSY || this == UNAVAILABLE;
    }
}
