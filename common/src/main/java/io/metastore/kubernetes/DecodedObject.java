package io.metastore.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import java.util.IdentityHashMap;

/**
 * The JSON of an object, and its gaps: the places at which the stored form has fields that the
 * schema lacks. Their names are not stored, so any name that the schema lacks there may be one of
 * them. Used by one thread.
 */
public final class DecodedObject {
    private final JsonNode json;
    private final IdentityHashMap<JsonNode, Message> gaps = new IdentityHashMap<>(0);

    /** Without gaps. */
    public DecodedObject(JsonNode json) {
        this.json = json;
    }

    void addGap(JsonNode place, Message message) {
        gaps.put(place, message);
    }

    public JsonNode json() {
        return json;
    }

    /** Whether a part of the JSON lacks a field that the stored object may have. */
    public boolean mayHide(JsonNode place, String name) {
        Message message = gaps.get(place);
        return message != null
                && !place.has(name)
                && !isKnown(message.getDescriptorForType(), message.getUnknownFields(), name);
    }

    /** Whether a part of the JSON has a gap, at any depth. */
    public boolean hasGapIn(JsonNode part) {
        return !gaps.isEmpty()
                && (gaps.containsKey(part) || part.valueStream().anyMatch(this::hasGapIn));
    }

    /** A field that was stored with another type than that of the schema is unknown, too. */
    private static boolean isKnown(Descriptor type, UnknownFieldSet unknown, String name) {
        for (FieldDescriptor field : type.getFields()) {
            if (Schema.rule(field) == Schema.Rule.INLINE
                    ? isKnown(field.getMessageType(), UnknownFieldSet.getDefaultInstance(), name)
                    : field.getJsonName().equals(name) && !unknown.hasField(field.getNumber())) {
                return true;
            }
        }
        return false;
    }
}
