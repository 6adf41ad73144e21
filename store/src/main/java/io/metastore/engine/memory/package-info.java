/**
 * The engine that stores everything in memory, in one copy-on-write B+tree per keyspace. It is not
 * durable; a member restores it from a snapshot and the log.
 */
@NullMarked
package io.metastore.engine.memory;

import org.jspecify.annotations.NullMarked;
