/** The queue in which clients take turns. */
@NullMarked
package io.metastore.turns;

import org.jspecify.annotations.NullMarked;
