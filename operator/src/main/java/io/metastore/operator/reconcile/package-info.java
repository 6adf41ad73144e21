/**
 * What the reconcilers share. Each resource has a package below this one, and only these packages
 * call the Kubernetes API.
 */
@NullMarked
package io.metastore.operator.reconcile;

import org.jspecify.annotations.NullMarked;
