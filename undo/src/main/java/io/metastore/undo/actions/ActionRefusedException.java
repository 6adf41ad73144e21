package io.metastore.undo.actions;

import io.metastore.undo.versions.ChangeLog;
import io.metastore.undo.versions.VersionReader;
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

    /** Throws one if a reading has missed any change from one revision to another. */
    static void unlessKnown(ChangeLog.Coverage coverage, long first, long last) {
        for (VersionReader.Gap gap : coverage.gaps()) {
            if (gap.upTo() >= first && gap.after() < last) {
                throw new ActionRefusedException(
                        Kind.COMPACTED,
                        "the changes from revision %d to %d have been compacted"
                                .formatted(Math.max(first, gap.after() + 1), gap.upTo()));
            }
        }
    }

    public Kind kind() {
        return kind;
    }
}
