package io.metastore.api;

import java.util.Locale;

/** What can keep a member from doing its work. */
public enum TroubleCause {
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

    /** The name in metrics, log lines and the status. */
    public String label() {
        return name().toLowerCase(Locale.ROOT);
    }
}
