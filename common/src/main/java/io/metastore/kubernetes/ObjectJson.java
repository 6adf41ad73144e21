package io.metastore.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import io.metastore.kubernetes.Schema.Rule;
import java.util.List;
import java.util.TreeMap;

/** Translates a message of Kubernetes to its JSON. Used once. */
final class ObjectJson {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    private final DecodedObject decoded;

    private ObjectJson(DecodedObject decoded) {
        this.decoded = decoded;
    }

    /**
     * @param head the kind and its version; gets the fields
     */
    static DecodedObject of(ObjectNode head, Message message) {
        var decoded = new DecodedObject(head);
        new ObjectJson(decoded).fill(head, message);
        return decoded;
    }

    private ObjectNode fill(ObjectNode json, Message message) {
        if (addFields(json, message)) {
            decoded.addGap(json, message);
        }
        return json;
    }

    /** Returns whether the message has unknown fields besides. */
    private boolean addFields(ObjectNode json, Message message) {
        boolean unknown = hasUnknownFields(message);
        for (var entry : message.getAllFields().entrySet()) {
            FieldDescriptor field = entry.getKey();
            Rule rule = Schema.rule(field);
            if (rule == Rule.INLINE) {
                unknown |= addFields(json, (Message) entry.getValue());
            } else if (rule != Rule.OMIT || !isZero(entry.getValue())) {
                json.set(field.getJsonName(), field(field, entry.getValue()));
            }
        }
        for (FieldDescriptor field : Schema.nullable(message.getDescriptorForType())) {
            if (!json.has(field.getJsonName())) {
                json.putNull(field.getJsonName());
            }
        }
        return unknown;
    }

    private static boolean hasUnknownFields(Message message) {
        return !message.getUnknownFields().isEmpty();
    }

    private static boolean isZero(Object value) {
        if (value instanceof Number number) {
            return number.doubleValue() == 0;
        }
        if (value instanceof Message message) {
            return message.getAllFields().isEmpty() && !hasUnknownFields(message);
        }
        return value.equals("") || value.equals(false) || value.equals(ByteString.EMPTY);
    }

    private JsonNode field(FieldDescriptor field, Object value) {
        if (field.isMapField()) {
            return map((List<?>) value);
        }
        if (!field.isRepeated()) {
            return value(value);
        }
        ArrayNode array = NODES.arrayNode();
        ((List<?>) value).forEach(element -> array.add(value(element)));
        return array;
    }

    /** Kubernetes sorts maps by key. */
    private JsonNode map(List<?> entries) {
        TreeMap<String, JsonNode> sorted = new TreeMap<>();
        for (Object entry : entries) {
            Message pair = (Message) entry;
            List<FieldDescriptor> fields = pair.getDescriptorForType().getFields();
            sorted.put(
                    pair.getField(fields.get(0)).toString(), value(pair.getField(fields.get(1))));
        }
        return NODES.objectNode().setAll(sorted);
    }

    private JsonNode value(Object value) {
        if (value instanceof Message message) {
            return message(message);
        }
        if (value instanceof ByteString bytes) {
            return NODES.binaryNode(bytes.toByteArray());
        }
        if (value instanceof Boolean flag) {
            return NODES.booleanNode(flag);
        }
        if (value instanceof Double number) {
            return Double.isFinite(number)
                    ? NODES.numberNode(number)
                    : NODES.textNode(number.toString());
        }
        return value instanceof Number number
                ? NODES.numberNode(number.longValue())
                : NODES.textNode(value.toString());
    }

    private JsonNode message(Message message) {
        FieldDescriptor only = SpecialTypes.shownField(message);
        if (only != null) {
            return field(only, message.getField(only));
        }
        JsonNode special = SpecialTypes.toJson(message);
        if (special == null) {
            return fill(NODES.objectNode(), message);
        }
        if (special.isBinary()) {
            decoded.addGap(special, message);
        }
        return special;
    }
}
