package io.metastore.settings;

/** What giving a setting does. */
public enum SettingStatus {
    /** The node behaves as the setting says. */
    EFFECTIVE,
    /** The same, and it can change while the member runs; see {@code CurrentConfig}. */
    RELOADABLE,
    /** Accepted so that command lines written for etcd work; there is nothing here to set. */
    ACCEPTED,
    /** Stops the start unless it has its default: ignoring it would harm data or secrets. */
    BLOCKED,
    /** Gone from etcd 3.7 as well; stops the start whatever its value. */
    REMOVED;

    /** Whether the node behaves as the setting says. */
    public boolean works() {
        return this == EFFECTIVE || this == RELOADABLE;
    }
}
