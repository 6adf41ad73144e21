package io.metastore.api;

import io.grpc.Metadata;
import io.grpc.Status;
import io.grpc.StatusRuntimeException;
import io.metastore.api.admin.ErrorReason;
import java.util.Optional;

/**
 * Carries an {@link ErrorReason} in the trailers of a call, so that no program has to read the
 * message.
 */
public final class ErrorReasons {
    private static final Metadata.Key<String> TRAILER =
            Metadata.Key.of("metastore-reason", Metadata.ASCII_STRING_MARSHALLER);

    private ErrorReasons() {}

    /** The failure with which a member ends a call. */
    public static StatusRuntimeException failure(Status status, ErrorReason reason) {
        var trailers = new Metadata();
        if (reason != ErrorReason.REASON_UNSPECIFIED) {
            trailers.put(TRAILER, reason.name());
        }
        return status.asRuntimeException(trailers);
    }

    /**
     * The reason of a failed call: empty without one, and UNRECOGNIZED for one of a later version.
     */
    public static Optional<ErrorReason> of(Throwable failure) {
        return Optional.ofNullable(Status.trailersFromThrowable(failure))
                .map(trailers -> trailers.get(TRAILER))
                .map(ErrorReasons::named);
    }

    private static ErrorReason named(String name) {
        var known = ErrorReason.getDescriptor().findValueByName(name);
        return known == null ? ErrorReason.UNRECOGNIZED : ErrorReason.valueOf(known);
    }
}
