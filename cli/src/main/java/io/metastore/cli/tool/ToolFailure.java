package io.metastore.cli.tool;

import io.metastore.text.ExplainedFailure;

/** A command failed. The message is shown to the user and should say what to do. */
public final class ToolFailure extends ExplainedFailure {
    private static final long serialVersionUID = 1L;

    public ToolFailure(String message) {
        super(message);
    }

    public ToolFailure(String message, Throwable cause) {
        super(message, cause);
    }
}
