/** Connections of the tools to the members of a cluster, and the options for them. */
@NullMarked
package io.metastore.cli.tool.connection;

import org.jspecify.annotations.NullMarked;
