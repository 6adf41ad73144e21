/**
 * Reconciles a MetaStoreCluster: observes it, asks the planner for the next step, takes it and
 * updates the status.
 */
@NullMarked
package io.metastore.operator.reconcile.cluster;

import org.jspecify.annotations.NullMarked;
