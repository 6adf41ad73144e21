/** Reconciles a MetaStoreTenant: its place, its settings, its secret and its moves. */
@NullMarked
package io.metastore.operator.reconcile.tenant;

import org.jspecify.annotations.NullMarked;
