package io.metastore.watch;

import io.metastore.api.mvccpb.Event;
import io.metastore.mvcc.row.KeyRange;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether the client of a watcher may see its keys. Asked when the watcher is created, and
 * again after each {@link WatchHub#permissionsChanged}. Called on the event loop of the stream.
 */
@FunctionalInterface
public interface WatchPermission {
    /** For watchers that may see everything. */
    WatchPermission EVERYTHING = range -> null;

    /** Why the client may not see the keys, as a cancel reason; null if it may. */
    @Nullable String refusal(KeyRange range);

    /** Learns which events the client is about to receive. */
    default void shown(List<Event> events) {}

    /** Whether the client is the administrator of the cluster, in a tenant besides "default". */
    default boolean isAdministrator() {
        return false;
    }
}
