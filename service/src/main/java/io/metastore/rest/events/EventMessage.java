package io.metastore.rest.events;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.api.mvccpb.Event;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.rest.exchange.Exchange;
import io.metastore.rest.json.EntryJson;
import io.metastore.rest.json.JsonContent;
import io.metastore.rest.json.JsonText;
import io.vertx.core.buffer.Buffer;
import java.io.IOException;
import java.util.List;
import java.util.concurrent.CompletionStage;
import org.jspecify.annotations.Nullable;

/**
 * A message of event streams. It becomes text once, however many streams send it. Event loop; all
 * streams that share a message have the same one.
 */
final class EventMessage {
    private final long id;
    private final String name;
    private final long sizeBytes;
    private final JsonContent data;
    private @Nullable CompletionStage<Buffer> text;

    /**
     * @param id the revision from whose end a client can resume; 0 if it cannot resume here
     * @param name the kind of message
     * @param sizeBytes about how much there is to write
     */
    private EventMessage(long id, String name, long sizeBytes, JsonContent data) {
        this.id = id;
        this.name = name;
        this.sizeBytes = sizeBytes;
        this.data = data;
    }

    /**
     * The changes of one revision. A client that is cut off between two messages must not lose
     * anything, so only the last part of a revision has an id.
     */
    static EventMessage changes(
            long revision, boolean complete, List<Event> events, EntryJson entries) {
        long bytes = events.stream().mapToLong(Event::getSerializedSize).sum();
        JsonContent content =
                JsonContent.object(
                        json -> {
                            json.writeNumberField("revision", revision);
                            json.writeArrayFieldStart("events");
                            for (Event event : events) {
                                write(json, event, entries);
                            }
                            json.writeEndArray();
                        });
        return new EventMessage(complete ? revision : 0, "change", bytes, content);
    }

    private static void write(JsonGenerator json, Event event, EntryJson entries)
            throws IOException {
        json.writeStartObject();
        if (event.getType() == EventType.DELETE) {
            json.writeStringField("type", "delete");
            entries.format().write(json, "key", event.getKv().getKey());
        } else {
            json.writeStringField("type", "put");
            entries.fields(json, event.getKv());
        }
        if (event.hasPrevKv()) {
            json.writeFieldName("prev");
            entries.write(json, event.getPrevKv());
        }
        json.writeEndObject();
    }

    /** Everything up to the revision has been sent. */
    static EventMessage progress(long revision) {
        return of(revision, "progress", "revision", revision);
    }

    /** The client needs revisions that compaction has removed; the stream ends. */
    static EventMessage compacted(long compactRevision) {
        return of(0, "compacted", "compactRevision", compactRevision);
    }

    private static EventMessage of(long id, String name, String field, long number) {
        return new EventMessage(
                id, name, 0, JsonContent.object(json -> json.writeNumberField(field, number)));
    }

    /** The stream ends for a reason that concerns this client. */
    static EventMessage ended(String name, String reason) {
        return new EventMessage(
                0, name, 0, JsonContent.object(json -> json.writeStringField("reason", reason)));
    }

    long sizeBytes() {
        return sizeBytes;
    }

    /**
     * The message as it is sent. A long one is written by a worker.
     *
     * @param exchange the request of one of the streams
     */
    CompletionStage<Buffer> text(Exchange exchange) {
        if (text == null) {
            text = exchange.work(sizeBytes, this::write);
        }
        return text;
    }

    private Buffer write() {
        String head = (id == 0 ? "" : "id: " + id + "\n") + "event: " + name + "\ndata: ";
        return Buffer.buffer(head).appendBuffer(JsonText.of(data)).appendString("\n\n");
    }
}
