package io.metastore.rest.browse;

import com.fasterxml.jackson.core.JsonGenerator;
import io.metastore.api.mvccpb.Event.EventType;
import io.metastore.api.mvccpb.KeyValue;
import io.metastore.node.browse.Found;
import io.metastore.node.browse.KeyChange;
import io.metastore.rest.json.EntryJson;
import io.metastore.text.Times;
import java.io.IOException;
import java.util.List;

/** Writes changes and versions of keys. */
record ChangeJson(EntryJson entries) {
    void changes(JsonGenerator json, List<KeyChange> changes) throws IOException {
        json.writeArrayFieldStart("items");
        for (KeyChange change : changes) {
            json.writeStartObject();
            KeyValue version = change.version();
            if (change.type() == EventType.DELETE) {
                json.writeStringField("type", "delete");
                entries.format().write(json, "key", version.getKey());
                json.writeNumberField("modRevision", version.getModRevision());
            } else {
                json.writeStringField("type", "put");
                entries.fields(json, version);
                json.writeNumberField("valueBytes", change.valueBytes());
            }
            time(json, change.unixSeconds());
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    void hits(JsonGenerator json, List<Found.Hit> hits) throws IOException {
        json.writeArrayFieldStart("items");
        for (Found.Hit hit : hits) {
            json.writeStartObject();
            entries.fields(json, hit.version());
            json.writeNumberField("valueBytes", hit.valueBytes());
            if (hit.fields() != null) {
                json.writeFieldName("fields");
                json.writeRawValue(hit.fields());
            }
            json.writeEndObject();
        }
        json.writeEndArray();
    }

    /** Writes nothing for a revision without a time. */
    static void time(JsonGenerator json, long unixSeconds) throws IOException {
        if (unixSeconds != 0) {
            json.writeStringField("time", Times.inUtc(unixSeconds));
        }
    }

    static long size(List<KeyChange> changes) {
        return changes.stream().mapToLong(change -> change.version().getSerializedSize()).sum();
    }
}
