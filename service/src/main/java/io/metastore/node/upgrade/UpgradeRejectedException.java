package io.metastore.node.upgrade;

import java.util.List;

/** The level of the cluster cannot be raised now. The message is for the user. */
public final class UpgradeRejectedException extends RuntimeException {
    UpgradeRejectedException(List<String> obstacles) {
        super("cannot finish the upgrade: " + String.join("; ", obstacles), null, false, false);
    }

    /** For the audit log. */
    @Override
    @SuppressWarnings("OverrideThrowableToString")
    public String toString() {
        return String.valueOf(getMessage());
    }
}
