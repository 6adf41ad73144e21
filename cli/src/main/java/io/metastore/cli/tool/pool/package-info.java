/** Pools: several clusters that share the tenants, and the addresses that lead to them. */
@NullMarked
package io.metastore.cli.tool.pool;

import org.jspecify.annotations.NullMarked;
