package io.metastore.operator.api;

/** Whose client certificates a cluster accepts. */
public enum ClientScope {
    /** Only those that were issued for this cluster. */
    Cluster,
    /** All that the authority of its issuer has signed. */
    Issuer
}
