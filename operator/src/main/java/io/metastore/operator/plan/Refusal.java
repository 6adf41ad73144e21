package io.metastore.operator.plan;

/** Why a cluster that has a majority takes no writes, apart from the alarm CORRUPT. */
public enum Refusal {
    None,
    NoSpace,
    DisksFull,
    WritesStuck
}
