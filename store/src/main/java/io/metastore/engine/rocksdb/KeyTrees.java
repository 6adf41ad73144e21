package io.metastore.engine.rocksdb;

import io.metastore.engine.Keyspace;

/**
 * The live keys that are in memory after one commit.
 *
 * @param plain those of "default"
 * @param twin those of the other tenants
 */
record KeyTrees(KeyTree plain, KeyTree twin) {
    static final KeyTrees NONE = new KeyTrees(KeyTree.NONE, KeyTree.NONE);

    /** For the other keyspaces, a tree that covers nothing. */
    KeyTree of(Keyspace keyspace) {
        if (keyspace.role() != Keyspace.LATEST) {
            return KeyTree.NONE;
        }
        return keyspace.isTwin() ? twin : plain;
    }

    boolean areWhole() {
        return plain.isWhole() && twin.isWhole();
    }

    long heapBytes() {
        return plain.heapBytes + twin.heapBytes;
    }

    /** The keyspace whose tree should grow next: the smaller one, unless it is whole. */
    Keyspace nextToGrow() {
        return twin.isWhole() || (!plain.isWhole() && plain.heapBytes <= twin.heapBytes)
                ? Keyspace.LATEST
                : Keyspace.TENANT_LATEST;
    }
}
