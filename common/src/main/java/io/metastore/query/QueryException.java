package io.metastore.query;

import java.io.Serial;

/** Tells a user where a query is wrong. It has no stack trace, because it is expected. */
public final class QueryException extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    private final String part;
    private final String reason;

    QueryException(String part, String reason) {
        super(part + " " + reason, null, false, false);
        this.part = part;
        this.reason = reason;
    }

    /** {@code selector}, {@code where} or {@code select}, as flags and parameters are named. */
    public String part() {
        return part;
    }

    /** Continues a sentence that begins with the part. */
    public String reason() {
        return reason;
    }
}
