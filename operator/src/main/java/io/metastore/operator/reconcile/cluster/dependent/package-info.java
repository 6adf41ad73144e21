/**
 * Objects that do not depend on the state of a cluster. The operator SDK keeps them as their
 * manifests describe.
 */
@NullMarked
package io.metastore.operator.reconcile.cluster.dependent;

import org.jspecify.annotations.NullMarked;
