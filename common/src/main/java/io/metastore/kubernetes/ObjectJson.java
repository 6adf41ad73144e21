package io.metastore.kubernetes;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Message;
import java.util.List;
import java.util.Set;
import java.util.TreeMap;

/** Translates messages of Kubernetes to its JSON. */
final class ObjectJson {
    /** Messages that JSON does not show, only their fields. */
    private static final Set<String> INLINED =
            Set.of(
                    "deviceConfiguration",
                    "ephemeralContainerCommon",
                    "handler",
                    "ingressRuleValue",
                    "localObjectReference",
                    "persistentVolumeSource",
                    "rule",
                    "ruleWithOperations",
                    "volumeSource");

    private ObjectJson() {}

    static void addFields(ObjectNode json, Message message) {
        message.getAllFields()
                .forEach(
                        (field, value) -> {
                            if (isInlined(field)) {
                                addFields(json, (Message) value);
                            } else if (!FieldRules.isLeftOut(field, value)) {
                                json.set(FieldRules.jsonName(field), field(field, value));
                            }
                        });
        for (String name : FieldRules.nulls(message)) {
            if (!json.has(name)) {
                json.putNull(name);
            }
        }
    }

    static boolean isInlined(FieldDescriptor field) {
        return field.getJavaType() == JavaType.MESSAGE
                && !field.isRepeated()
                && INLINED.contains(field.getName());
    }

    private static JsonNode field(FieldDescriptor field, Object value) {
        if (field.isMapField()) {
            return map((List<?>) value);
        }
        return field.isRepeated() ? list((List<?>) value) : value(value);
    }

    static ArrayNode list(List<?> values) {
        ArrayNode array = JsonNodeFactory.instance.arrayNode();
        values.forEach(value -> array.add(value(value)));
        return array;
    }

    /** Kubernetes sorts maps by key. */
    private static JsonNode map(List<?> entries) {
        TreeMap<String, JsonNode> sorted = new TreeMap<>();
        for (Object entry : entries) {
            Message pair = (Message) entry;
            List<FieldDescriptor> fields = pair.getDescriptorForType().getFields();
            sorted.put(
                    pair.getField(fields.get(0)).toString(), value(pair.getField(fields.get(1))));
        }
        return JsonNodeFactory.instance.objectNode().setAll(sorted);
    }

    private static JsonNode value(Object value) {
        JsonNodeFactory nodes = JsonNodeFactory.instance;
        if (value instanceof Message message) {
            JsonNode special = SpecialTypes.toJson(message);
            if (special != null) {
                return special;
            }
            ObjectNode object = nodes.objectNode();
            addFields(object, message);
            return object;
        }
        if (value instanceof ByteString bytes) {
            return nodes.binaryNode(bytes.toByteArray());
        }
        if (value instanceof EnumValueDescriptor constant) {
            return nodes.textNode(constant.getName());
        }
        if (value instanceof Integer || value instanceof Long) {
            return nodes.numberNode(((Number) value).longValue());
        }
        return value instanceof String text ? nodes.textNode(text) : nodes.pojoNode(value);
    }
}
