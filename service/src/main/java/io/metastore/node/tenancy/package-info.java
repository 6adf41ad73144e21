/**
 * What the administrator does with tenants, and how their certificates and host names relate to
 * those of the members. It uses a whole {@link io.metastore.node.Node}, which does not know it.
 */
@NullMarked
package io.metastore.node.tenancy;

import org.jspecify.annotations.NullMarked;
