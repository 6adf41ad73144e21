/** What the clusters of a pool say about their tenants. */
@NullMarked
package io.metastore.pool;

import org.jspecify.annotations.NullMarked;
