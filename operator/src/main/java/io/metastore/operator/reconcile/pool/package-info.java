/** Reconciles a MetaStorePool, whose clusters are resources of their own. */
@NullMarked
package io.metastore.operator.reconcile.pool;

import org.jspecify.annotations.NullMarked;
