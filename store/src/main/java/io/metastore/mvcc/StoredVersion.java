package io.metastore.mvcc;

import io.metastore.api.mvccpb.KeyValue;

/**
 * The version at which a scan stands. Nothing of it is read before it is asked for. Valid until the
 * scan moves on.
 */
@FunctionalInterface
interface StoredVersion {
    KeyValue read();

    /**
     * Like {@link #read}, without a copy of the value where possible. The result may keep far more
     * memory alive than its own size, so it is for what is sent at once.
     */
    default KeyValue peek() {
        return read();
    }

    /** The encoded size of what {@link #read} returns, found without the value where possible. */
    default int bytes() {
        return read().getSerializedSize();
    }
}
