/** Flags, their values, and the environment of a command. Knows no commands. */
@NullMarked
package io.metastore.cli.flags;

import org.jspecify.annotations.NullMarked;
