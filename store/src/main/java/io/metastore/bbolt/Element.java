package io.metastore.bbolt;

/**
 * An element of an open page: a row of a leaf or a child of a branch. This is not a record, because
 * records should not have array components.
 */
final class Element {
    final byte[] key;
    final int valueBytes;
    final int flags;
    final long child;

    Element(byte[] key, int valueBytes, int flags, long child) {
        this.key = key;
        this.valueBytes = valueBytes;
        this.flags = flags;
        this.child = child;
    }

    int bytes() {
        return key.length + valueBytes;
    }
}
