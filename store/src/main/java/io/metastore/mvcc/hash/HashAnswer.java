package io.metastore.mvcc.hash;

/**
 * A hash and the current revision of the store that computed it.
 *
 * @param hash the hash
 * @param currentRevision the revision of the store at that time
 */
public record HashAnswer(StoreHash hash, long currentRevision) {}
