package io.metastore.raft;

/**
 * How far a member's disk has followed its log.
 *
 * @param syncedIndex the last entry that would outlast a power failure
 * @param heldBytes the memory of the entries that are applied, and wait for the disk
 * @param mayRunAhead whether the member could go on applying entries if its disk stalled now
 */
public record LogSync(long syncedIndex, long heldBytes, boolean mayRunAhead) {}
