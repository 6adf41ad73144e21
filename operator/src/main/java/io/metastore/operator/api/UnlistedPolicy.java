package io.metastore.operator.api;

/** What happens to users and roles that the specification does not name. */
public enum UnlistedPolicy {
    Delete,
    Keep
}
