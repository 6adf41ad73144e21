package io.metastore.mvcc;

import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.mvcc.row.ChangeKind;
import org.jspecify.annotations.Nullable;

/**
 * One change of a key, as watchers see it.
 *
 * @param type whether the key was put or deleted
 * @param kv the new version. For a deletion: only the key and the revision of the deletion
 * @param prevKv the version before the transaction. Null if the key is new or the version was not
 *     read; in a replay also if it was not requested or has been compacted
 * @param prevKvUnread whether a previous version exists but was not read. Watchers that need it
 *     read it from history
 */
public record Change(
        Event.EventType type, KeyValue kv, @Nullable KeyValue prevKv, boolean prevKvUnread) {
    /** A change whose previous version was read if there is one. */
    public Change(Event.EventType type, KeyValue kv, @Nullable KeyValue prevKv) {
        this(type, kv, prevKv, false);
    }

    /** The change in a row of HISTORY, without its previous version. */
    static Change stored(long revision, ChangeKind kind, KeyValue row) {
        return kind == ChangeKind.PUT
                ? new Change(Event.EventType.PUT, row, null)
                : new Change(
                        Event.EventType.DELETE,
                        row.toBuilder().setModRevision(revision).build(),
                        null);
    }

    /** The main revision of this change. */
    public long revision() {
        return kv.getModRevision();
    }

    /** The event on the wire. */
    public Event event(boolean withPrevKv) {
        Event.Builder event = Event.newBuilder().setType(type).setKv(kv);
        if (withPrevKv && prevKv != null) {
            event.setPrevKv(prevKv);
        }
        return event.build();
    }
}
