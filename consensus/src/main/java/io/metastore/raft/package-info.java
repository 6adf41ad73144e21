/**
 * Consensus as the rest of the server sees it: a replicated log of bytes with elections, read
 * barriers, snapshots, membership changes and calls between members. Knows neither the consensus
 * library nor what the bytes mean.
 */
@NullMarked
package io.metastore.raft;

import org.jspecify.annotations.NullMarked;
