package io.metastore.operator.api;

/** When the operator raises the level of a cluster whose members all run a newer program. */
public enum UpgradeFinish {
    Manual,
    AfterOneDay,
    Immediately
}
