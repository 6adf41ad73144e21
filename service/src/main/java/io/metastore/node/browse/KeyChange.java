package io.metastore.node.browse;

import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.Change;
import io.metastore.mvcc.TimeReader;

/**
 * A put or a deletion of a key.
 *
 * @param type whether the key was put or deleted
 * @param version what was written, without the value unless the request asked for values. For a
 *     deletion: only the key and the revision of the deletion
 * @param valueBytes the size of the value
 * @param unixSeconds when the change was made; 0 if its revision has no time
 */
public record KeyChange(EventType type, KeyValue version, int valueBytes, long unixSeconds) {
    static KeyChange of(Change change, boolean values, TimeReader times) {
        KeyValue version = change.kv();
        return new KeyChange(
                change.type(),
                ShownVersion.of(version, values),
                version.getValue().size(),
                times.secondOf(change.revision()));
    }
}
