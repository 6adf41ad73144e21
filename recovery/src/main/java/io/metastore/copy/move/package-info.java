/** Hands the writes of a cluster or of a tenant to another cluster: the switch, and the move. */
@NullMarked
package io.metastore.copy.move;

import org.jspecify.annotations.NullMarked;
