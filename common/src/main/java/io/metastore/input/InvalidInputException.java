package io.metastore.input;

import java.io.Serial;

/** Tells a user what is wrong with the input. It has no stack trace, because it is expected. */
public final class InvalidInputException extends RuntimeException {
    @Serial private static final long serialVersionUID = 1L;

    private final String reason;

    public InvalidInputException(String reason) {
        super(reason, null, false, false);
        this.reason = reason;
    }

    public String reason() {
        return reason;
    }
}
