package io.metastore.text;

import org.jspecify.annotations.Nullable;

/** A failure whose message is for users, and should say what to do. */
public class ExplainedFailure extends RuntimeException {
    private static final long serialVersionUID = 1L;

    public ExplainedFailure(String message) {
        super(message);
    }

    public ExplainedFailure(String message, @Nullable Throwable cause) {
        super(message, cause);
    }
}
