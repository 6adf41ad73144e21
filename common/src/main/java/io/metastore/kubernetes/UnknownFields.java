package io.metastore.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.UnknownFieldSet;
import com.google.protobuf.UnknownFieldSet.Field;

/**
 * Shows a message without its descriptor: field numbers, and for each field a list of its values.
 * Bytes are shown as text if they are printable, else as a message if they can be one.
 */
final class UnknownFields {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Deeper messages are shown as bytes. */
    private static final int DEPTH_MAX = 50;

    private UnknownFields() {}

    static ObjectNode toJson(UnknownFieldSet message) {
        return toJson(message, DEPTH_MAX);
    }

    private static ObjectNode toJson(UnknownFieldSet message, int depth) {
        ObjectNode json = NODES.objectNode();
        message.asMap().forEach((number, field) -> json.set(number.toString(), of(field, depth)));
        return json;
    }

    private static ArrayNode of(Field field, int depth) {
        ArrayNode values = NODES.arrayNode();
        field.getVarintList().forEach(values::add);
        field.getFixed32List().forEach(values::add);
        field.getFixed64List().forEach(values::add);
        field.getLengthDelimitedList().forEach(bytes -> values.add(of(bytes, depth)));
        field.getGroupList().forEach(group -> values.add(toJson(group, depth - 1)));
        return values;
    }

    private static JsonNode of(ByteString bytes, int depth) {
        if (bytes.isValidUtf8()
                && bytes.toStringUtf8().chars().noneMatch(Character::isISOControl)) {
            return NODES.textNode(bytes.toStringUtf8());
        }
        if (depth > 0) {
            try {
                return toJson(UnknownFieldSet.parseFrom(bytes), depth - 1);
            } catch (InvalidProtocolBufferException e) {
                return NODES.binaryNode(bytes.toByteArray());
            }
        }
        return NODES.binaryNode(bytes.toByteArray());
    }
}
