/** Tenants: what separates them, their limits, and their life in a cluster. */
@NullMarked
package io.metastore.tests.tenant;

import org.jspecify.annotations.NullMarked;
