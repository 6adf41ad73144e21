/**
 * Finds out what keeps this member from doing its work. Nothing here waits for the disk, the apply
 * thread or the timer, because it watches them.
 */
@NullMarked
package io.metastore.node.health;

import org.jspecify.annotations.NullMarked;
