package io.metastore.operator.api;

/** How a standby becomes the primary. */
public enum Promotion {
    /** The primary stops taking writes first, and nothing is lost. */
    Switch,
    /** The primary is gone, together with the changes that the standby does not have. */
    AcceptDataLoss
}
