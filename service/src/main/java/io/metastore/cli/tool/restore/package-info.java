/** The commands that restore a cluster or a tenant. */
@NullMarked
package io.metastore.cli.tool.restore;

import org.jspecify.annotations.NullMarked;
