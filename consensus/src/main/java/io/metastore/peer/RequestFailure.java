package io.metastore.peer;

import io.netty.channel.ConnectTimeoutException;
import java.net.ConnectException;
import org.jspecify.annotations.Nullable;

/** Says why a request was not answered, and whether it can have had an effect. */
public final class RequestFailure extends Exception {
    private static final long serialVersionUID = 1L;

    /** What is known about the request. */
    public enum Kind {
        /** The other end has certainly not seen the request. */
        UNSENT,
        /** The other end may have seen the request. */
        UNANSWERED,
        /** The other end answered with an error; {@link #code()} is its code. */
        REJECTED
    }

    /** The code of an error that was found before any handler saw the request. */
    public static final int NOT_HANDLED = 0;

    /** The code of a handler that threw an exception. */
    public static final int HANDLER_FAILED = -1;

    private final Kind kind;
    private final int code;

    private RequestFailure(Kind kind, int code, String message, @Nullable Throwable cause) {
        // Without a stack trace, which would be that of the connection's thread.
        super(message, cause, false, false);
        this.kind = kind;
        this.code = code;
    }

    static RequestFailure unsent(String message, @Nullable Throwable cause) {
        return new RequestFailure(Kind.UNSENT, NOT_HANDLED, message, cause);
    }

    static RequestFailure unanswered(String message) {
        return new RequestFailure(Kind.UNANSWERED, NOT_HANDLED, message, null);
    }

    static RequestFailure rejected(int code, String message) {
        return new RequestFailure(Kind.REJECTED, code, message, null);
    }

    public Kind kind() {
        return kind;
    }

    public int code() {
        return code;
    }

    /** Whether the other machine has refused the connection, as when nobody listens there. */
    public boolean isRefusedConnection() {
        return getCause() instanceof ConnectException
                && !(getCause() instanceof ConnectTimeoutException);
    }

    /** Whether no handler has seen the request. */
    public boolean hadNoEffect() {
        return kind == Kind.UNSENT || (kind == Kind.REJECTED && code == NOT_HANDLED);
    }
}
