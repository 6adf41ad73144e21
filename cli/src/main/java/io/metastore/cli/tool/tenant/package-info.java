/** The commands with which the administrator adds, shows, changes and removes tenants. */
@NullMarked
package io.metastore.cli.tool.tenant;

import org.jspecify.annotations.NullMarked;
