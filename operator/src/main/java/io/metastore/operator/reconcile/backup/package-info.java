/**
 * Reconciles a MetaStoreBackup, and keeps the scheduled and continuous backups of clusters and
 * tenants.
 */
@NullMarked
package io.metastore.operator.reconcile.backup;

import org.jspecify.annotations.NullMarked;
