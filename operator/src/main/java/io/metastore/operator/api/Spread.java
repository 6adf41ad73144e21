package io.metastore.operator.api;

/** How strictly members are kept apart. */
public enum Spread {
    Preferred,
    Nodes,
    Zones
}
