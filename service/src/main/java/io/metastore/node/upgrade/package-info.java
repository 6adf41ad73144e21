/** Finds out which programs the members run, and raises the level of the cluster. */
@NullMarked
package io.metastore.node.upgrade;

import org.jspecify.annotations.NullMarked;
