package io.metastore.raft;

/**
 * How far a snapshot has come on its way between this member and another one.
 *
 * @param memberId the other member
 * @param sending whether this member is the sender
 * @param bytes what has arrived, also in earlier attempts
 * @param totalBytes the size of the snapshot; 0 if the program of the sender does not tell it
 */
public record SnapshotTransfer(long memberId, boolean sending, long bytes, long totalBytes) {}
