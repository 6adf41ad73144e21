package io.metastore.rest.events;

import io.metastore.api.etcdserverpb.WatchResponse;
import io.metastore.api.mvccpb.Event;
import io.metastore.jdk.Background;
import io.metastore.rest.json.EntryJson;
import java.util.ArrayList;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;

/**
 * The latest changes as messages. Streams of an event loop that show the same changes in the same
 * form get the same message, so that a change becomes text once and not for each of them. What a
 * stream shows depends only on its own events, which its watcher has selected. Event loop.
 */
final class SharedChanges {
    /** As much as the buffer of a stream can deliver at once. */
    private static final long BYTES_MAX = 4 << 20;

    /** Streams that get a change later than this are so far behind that few others share it. */
    private static final long KEPT_MILLIS = 1_000;

    /** What a message takes besides its events. */
    private static final long MESSAGE_BYTES = 256;

    private final ScheduledExecutorService eventLoop;
    private final Map<Shown, EventMessage> messages = new LinkedHashMap<>();
    private long bytes;

    SharedChanges(ScheduledExecutorService eventLoop) {
        this.eventLoop = eventLoop;
    }

    /** The messages of a response with events, one for each revision. */
    List<EventMessage> messages(WatchResponse response, EntryJson entries) {
        List<Event> events = response.getEventsList();
        List<EventMessage> result = new ArrayList<>(1);
        int start = 0;
        while (start < events.size()) {
            int end = endOfRevision(events, start);
            // The next fragment may continue with the revision of the last event.
            boolean complete = end < events.size() || !response.getFragment();
            result.add(message(new Shown(events.subList(start, end), complete, entries)));
            start = end;
        }
        return result;
    }

    private static int endOfRevision(List<Event> events, int start) {
        int end = start + 1;
        while (end < events.size() && revision(events.get(end)) == revision(events.get(start))) {
            end++;
        }
        return end;
    }

    private static long revision(Event event) {
        return event.getKv().getModRevision();
    }

    private EventMessage message(Shown shown) {
        EventMessage known = messages.get(shown);
        if (known != null) {
            return known;
        }
        EventMessage message =
                EventMessage.changes(
                        shown.revision(), shown.complete(), shown.events(), shown.entries());
        if (messages.isEmpty()) {
            clearLater();
        }
        messages.put(shown, message);
        bytes += size(message);
        removeOldest();
        return message;
    }

    /** Keeps at least the last message, however long it is. */
    private void removeOldest() {
        Iterator<EventMessage> oldest = messages.values().iterator();
        while (bytes > BYTES_MAX && messages.size() > 1) {
            bytes -= size(oldest.next());
            oldest.remove();
        }
    }

    @SuppressWarnings("FutureReturnValueIgnored") // it cannot fail
    private void clearLater() {
        eventLoop.schedule(Background.logged(this::clear), KEPT_MILLIS, TimeUnit.MILLISECONDS);
    }

    private void clear() {
        messages.clear();
        bytes = 0;
    }

    private static long size(EventMessage message) {
        return MESSAGE_BYTES + message.sizeBytes();
    }

    /**
     * What a message shows.
     *
     * @param events changes of one revision
     * @param complete whether they include the last one that the client gets of this revision
     * @param entries the form
     */
    private record Shown(List<Event> events, boolean complete, EntryJson entries) {
        long revision() {
            return SharedChanges.revision(events.get(0));
        }

        /** Cheaper than a hash of all values, and as good: few forms of a revision differ. */
        @Override
        public int hashCode() {
            return Long.hashCode(revision());
        }
    }
}
