package io.metastore.node.health;

import java.util.Locale;

/** What can keep a member from doing its work. */
public enum Cause {
    DISK,
    APPLY,
    TIMER,
    PAUSES,
    BEHIND,
    UNREACHABLE,
    /** Its disk is almost full. It still does its work, so it need not fall silent. */
    SPACE,

    /** The only one that is no fault of this member. */
    COMMIT;

    /** The name in metrics and log lines. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
