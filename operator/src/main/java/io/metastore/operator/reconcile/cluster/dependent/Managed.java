package io.metastore.operator.reconcile.cluster.dependent;

import io.metastore.operator.manifest.Names;

/** The label selector for objects that the operator manages. */
final class Managed {
    static final String SELECTOR = Names.MANAGED_BY_LABEL + "=" + Names.MANAGER;

    private Managed() {}
}
