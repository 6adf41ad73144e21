package io.metastore.mvcc;

import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;

/**
 * Collects the changes of one command for watchers. A command can delete any number of keys, so the
 * list is bounded: beyond {@value #BYTES_MAX} bytes it only counts, and watchers read the changes
 * from history.
 */
final class ChangeList {
    static final long BYTES_MAX = 4 << 20;

    /** Overhead of a change in memory, besides its versions. */
    private static final int CHANGE_BYTES = 256;

    private List<Change> changes = new ArrayList<>();
    private long bytes;
    private int count;
    private boolean overflown;

    void add(Change change) {
        count++;
        if (overflown) {
            return;
        }
        KeyValue before = change.prevKv();
        int beforeBytes = before == null ? 0 : before.getSerializedSize();
        bytes += CHANGE_BYTES + change.kv().getSerializedSize();
        if (change.type() == EventType.PUT && bytes + beforeBytes > BYTES_MAX) {
            // The request size limits the new versions, but not the previous ones. Drop only those.
            changes.add(new Change(change.type(), change.kv(), null, true));
            return;
        }
        bytes += beforeBytes;
        changes.add(change);
        if (bytes > BYTES_MAX) {
            overflown = true;
            changes = List.of();
        }
    }

    /**
     * Creates the change of a key that this command has already changed. Watchers see the version
     * before the command as the previous one, never an intermediate version.
     */
    Change after(EventType type, KeyValue version) {
        for (Change earlier : changes) {
            if (earlier.kv().getKey().equals(version.getKey())) {
                return new Change(type, version, earlier.prevKv(), earlier.prevKvUnread());
            }
        }
        if (overflown) {
            return new Change(type, version, null, true);
        }
        throw new IllegalStateException("no change of the key before " + version.getModRevision());
    }

    /** Memory taken by the changes in this list. */
    long bytes() {
        return overflown ? 0 : bytes;
    }

    /** The number of changes, including those that were dropped. */
    int count() {
        return count;
    }

    boolean isEmpty() {
        return count == 0;
    }

    /** All changes in order, or none if they exceeded the limit. */
    List<Change> all() {
        return Collections.unmodifiableList(changes);
    }
}
