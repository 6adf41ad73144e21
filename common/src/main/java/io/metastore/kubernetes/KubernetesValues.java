package io.metastore.kubernetes;

import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.DynamicMessage;
import com.google.protobuf.InvalidProtocolBufferException;
import com.google.protobuf.Message;
import com.google.protobuf.UnknownFieldSet;
import io.metastore.kubernetes.KubernetesValue.Form;
import org.jspecify.annotations.Nullable;

/** Translates values of Kubernetes. Loads the descriptors at the first one. Any thread. */
public final class KubernetesValues {
    private static final ByteString ENVELOPE = ByteString.copyFromUtf8("k8s\0");
    private static final ByteString ENCRYPTED = ByteString.copyFromUtf8("k8s:enc:");

    private KubernetesValues() {}

    /** Returns the value in a readable form, or null if it is not one that needs translation. */
    public static @Nullable KubernetesValue decode(ByteString value) {
        if (value.startsWith(ENCRYPTED)) {
            return new KubernetesValue(Form.ENCRYPTED, "null");
        }
        if (!value.startsWith(ENVELOPE)) {
            return null;
        }
        try {
            return open(value.substring(ENVELOPE.size()));
        } catch (InvalidProtocolBufferException e) {
            return null;
        }
    }

    private static KubernetesValue open(ByteString envelope) throws InvalidProtocolBufferException {
        Message unknown = DynamicMessage.parseFrom(Schema.envelope(), envelope);
        Message type = (Message) field(unknown, "typeMeta");
        String apiVersion = (String) field(type, "apiVersion");
        String kind = (String) field(type, "kind");
        ByteString raw = (ByteString) field(unknown, "raw");
        Descriptor descriptor = Schema.find(apiVersion, kind);
        ObjectNode json = JsonNodeFactory.instance.objectNode();
        json.put("kind", kind).put("apiVersion", apiVersion);
        if (descriptor == null) {
            json.set("fields", UnknownFields.toJson(UnknownFieldSet.parseFrom(raw)));
            return new KubernetesValue(Form.UNKNOWN_KIND, json.toString());
        }
        ObjectJson.addFields(json, DynamicMessage.parseFrom(descriptor, raw));
        return new KubernetesValue(Form.OBJECT, json.toString());
    }

    private static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
