package io.metastore.mvcc.hash;

/**
 * A hash of a member's history up to a revision. Members with the same history have the same hash,
 * and so does an etcd.
 *
 * @param hash CRC32C, see {@link StoreHasher}
 * @param compactRevision the compact revision at that time; -1 if there is none. Only hashes with
 *     the same compact revision are comparable
 * @param revision the last revision that the hash covers
 */
public record StoreHash(int hash, long compactRevision, long revision) {}
