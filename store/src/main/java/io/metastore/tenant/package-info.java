/**
 * The register of tenants in the replicated state: their names, how clients reach them, and their
 * limits. Their data is in {@link io.metastore.engine.TenantEngine}s.
 */
@NullMarked
package io.metastore.tenant;

import org.jspecify.annotations.NullMarked;
