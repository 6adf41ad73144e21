package io.metastore.mvcc;

/**
 * The memory available to a response while it is being built. Code that adds to the response
 * reserves memory first. Used by one thread at a time.
 */
@FunctionalInterface
public interface AnswerRoom {
    /** No limit, for reads whose size is limited by other means. */
    AnswerRoom UNBOUNDED = bytes -> {};

    /** Overhead of a version in memory: the objects around its key and value. */
    int VERSION_BYTES = 160;

    /**
     * Reserves memory for a part of the response. A negative number releases it.
     *
     * @throws io.metastore.api.EtcdException if the response becomes too large
     */
    void take(long bytes);
}
