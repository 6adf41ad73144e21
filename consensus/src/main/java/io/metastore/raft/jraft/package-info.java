/**
 * {@link io.metastore.raft.Consensus} on SOFAJRaft, which the comments call the library. {@code
 * storage} contains what a member writes to disk, and {@code network} its connections with the
 * others. No other package uses the library. {@code docs/developing/upstream.md} lists its faults
 * and gaps and what is done here because of them.
 */
@NullMarked
package io.metastore.raft.jraft;

import org.jspecify.annotations.NullMarked;
