package io.metastore.settings;

/** What giving a setting does. */
public enum SettingStatus {
    /** The node behaves as the setting says. */
    EFFECTIVE("works"),
    /** The same, and it can change while the member runs; see {@code CurrentConfig}. */
    RELOADABLE("works, reloadable"),
    /** Accepted so that command lines written for etcd work; there is nothing here to set. */
    ACCEPTED("accepted, no effect"),
    /** Stops the start unless it has its default: ignoring it would harm data or secrets. */
    BLOCKED("not available yet, refused at start"),
    /** Gone from etcd 3.7 as well; stops the start whatever its value. */
    REMOVED("removed, refused at start");

    private final String title;

    SettingStatus(String title) {
        this.title = title;
    }

    /** A few words for tables and help. */
    public String title() {
        return title;
    }

    /** Whether the node behaves as the setting says. */
    public boolean works() {
        return this == EFFECTIVE || this == RELOADABLE;
    }
}
