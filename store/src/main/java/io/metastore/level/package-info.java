/**
 * The level of a cluster: which commands, effects and formats all of its members know. The level,
 * never the version of the program, decides what a member proposes, applies and writes.
 */
@NullMarked
package io.metastore.level;

import org.jspecify.annotations.NullMarked;
