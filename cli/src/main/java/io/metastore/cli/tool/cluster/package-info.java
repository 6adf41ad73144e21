/** The commands {@code endpoint} and {@code member}. */
@NullMarked
package io.metastore.cli.tool.cluster;

import org.jspecify.annotations.NullMarked;
