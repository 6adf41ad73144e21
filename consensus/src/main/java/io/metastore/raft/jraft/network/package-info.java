/**
 * The library's messages between members, and requests of our own next to them, which are called
 * <em>peer calls</em>. Both use the connections of {@code io.metastore.peer}.
 */
@NullMarked
package io.metastore.raft.jraft.network;

import org.jspecify.annotations.NullMarked;
