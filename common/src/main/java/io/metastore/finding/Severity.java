package io.metastore.finding;

/** How bad a finding is, the worst first. */
public enum Severity {
    /** Writes fail, or are about to. */
    CRITICAL,

    /** Somebody should act, but the cluster works. */
    WARNING
}
