/**
 * Applies committed log entries to the state. This is deterministic: it uses neither a clock nor
 * random numbers. {@link io.metastore.apply.Applier} contains the only switch over the kinds of
 * commands.
 */
@NullMarked
package io.metastore.apply;

import org.jspecify.annotations.NullMarked;
