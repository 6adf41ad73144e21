/** Leads each request to its tenant, and builds the interfaces of a tenant at its first request. */
@NullMarked
package io.metastore.app.tenants;

import org.jspecify.annotations.NullMarked;
