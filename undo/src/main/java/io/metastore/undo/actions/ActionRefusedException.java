package io.metastore.undo.actions;

import java.io.Serial;

/** An action is not taken back. Nothing has changed. */
public final class ActionRefusedException extends RuntimeException {

    @Serial private static final long serialVersionUID = 1L;

    /** Why not. */
    public enum Kind {
        UNKNOWN,
        /** It has more changes than the user has seen. */
        GROWING,
        /** The keys from before it, or some changes since, are gone. */
        COMPACTED
    }

    private final Kind kind;

    ActionRefusedException(Kind kind, String message) {
        super(message, null, false, false);
        this.kind = kind;
    }

    public Kind kind() {
        return kind;
    }
}
