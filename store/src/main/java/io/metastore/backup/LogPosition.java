package io.metastore.backup;

/**
 * The last log entry of the old cluster that a database includes.
 *
 * @param index 0 if it is unknown
 */
public record LogPosition(long index, long term) {}
