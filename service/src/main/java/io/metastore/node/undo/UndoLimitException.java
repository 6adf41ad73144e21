package io.metastore.node.undo;

import java.io.Serial;

/** A job needs more than the member, or its tenant, has for all jobs. */
public final class UndoLimitException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1L;

    private final boolean passes;

    UndoLimitException(String message, boolean passes) {
        super(message, null, false, false);
        this.passes = passes;
    }

    /** Whether it would fit after other jobs have ended. */
    public boolean passes() {
        return passes;
    }
}
