package io.metastore.node.access;

/** The result of a read that holds resources until its client has all of it. */
public interface Discardable {
    /** Releases them, because the client will not get the result. */
    void discard();
}
