package io.metastore.undo.objects;

import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.google.protobuf.ByteString;
import com.google.protobuf.UnknownFieldSet;
import io.metastore.kubernetes.CborObjects;
import io.metastore.kubernetes.KubernetesValues;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.Objects;

/**
 * Removes and adds owner references in the value of a readable object. All other fields stay, also
 * those that the schema lacks. CBOR becomes JSON, which an API server always reads. Any thread.
 */
public final class OwnerEdits {
    private OwnerEdits() {}

    public static ByteString without(ByteString value, Collection<String> uids) {
        return uids.isEmpty() ? value : edit(value, uids, List.of());
    }

    /** Gives the present value those references of the earlier one that name these owners. */
    public static ByteString with(ByteString now, ByteString then, Collection<String> uids) {
        if (now.equals(without(then, uids))) {
            return then;
        }
        List<OwnerReference> references =
                Objects.requireNonNull(StoredObject.of(then, 0)).ownerReferences;
        return edit(
                now, uids, references.stream().filter(one -> uids.contains(one.uid())).toList());
    }

    private static ByteString edit(
            ByteString value, Collection<String> removed, List<OwnerReference> added) {
        try {
            return KubernetesValues.isProtobuf(value)
                    ? Protobuf.edit(value, removed, added)
                    : Json.edit(value, removed, added);
        } catch (IOException e) {
            throw new UncheckedIOException("an object of Kubernetes is damaged", e);
        }
    }

    private static final class Json {
        private static final String REFERENCES = "ownerReferences";

        /** Keeps all digits of numbers. */
        private static final JsonMapper MAPPER =
                JsonMapper.builder()
                        .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                        .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                        .build();

        static ByteString edit(
                ByteString value, Collection<String> removed, List<OwnerReference> added)
                throws IOException {
            JsonNode object =
                    MAPPER.readTree(
                            Objects.requireNonNullElse(CborObjects.toJson(value), value)
                                    .newInput());
            ObjectNode metadata = object.withObjectProperty("metadata");
            var references = MAPPER.createArrayNode();
            metadata.path(REFERENCES)
                    .valueStream()
                    .filter(reference -> !removed.contains(reference.path("uid").asText()))
                    .forEach(references::add);
            added.forEach(reference -> write(reference, references.addObject()));
            if (references.isEmpty()) {
                metadata.remove(REFERENCES);
            } else {
                metadata.set(REFERENCES, references);
            }
            return ByteString.copyFrom(MAPPER.writeValueAsBytes(object));
        }

        private static void write(OwnerReference reference, ObjectNode json) {
            json.put("apiVersion", reference.apiVersion())
                    .put("kind", reference.kind())
                    .put("name", reference.name())
                    .put("uid", reference.uid());
            if (reference.controller()) {
                json.put("controller", true);
            }
            if (reference.blockOwnerDeletion()) {
                json.put("blockOwnerDeletion", true);
            }
        }
    }

    /** The numbers of these fields are the same for all kinds. */
    private static final class Protobuf {
        private static final int MAGIC_BYTES = 4;
        private static final int OBJECT = 2;
        private static final int METADATA = 1;
        private static final int REFERENCES = 13;
        private static final int KIND = 1;
        private static final int NAME = 3;
        private static final int UID = 4;
        private static final int API_VERSION = 5;
        private static final int CONTROLLER = 6;
        private static final int BLOCK_OWNER_DELETION = 7;

        static ByteString edit(
                ByteString value, Collection<String> removed, List<OwnerReference> added)
                throws IOException {
            var envelope = UnknownFieldSet.parseFrom(value.substring(MAGIC_BYTES));
            var object = UnknownFieldSet.parseFrom(get(envelope, OBJECT));
            var metadata = UnknownFieldSet.parseFrom(get(object, METADATA));
            List<ByteString> references = new ArrayList<>();
            for (ByteString reference : metadata.getField(REFERENCES).getLengthDelimitedList()) {
                if (!removed.contains(
                        get(UnknownFieldSet.parseFrom(reference), UID).toStringUtf8())) {
                    references.add(reference);
                }
            }
            added.forEach(reference -> references.add(encode(reference)));
            ByteString edited =
                    set(object, METADATA, List.of(set(metadata, REFERENCES, references)));
            return value.substring(0, MAGIC_BYTES).concat(set(envelope, OBJECT, List.of(edited)));
        }

        private static ByteString get(UnknownFieldSet message, int number) {
            return ByteString.copyFrom(message.getField(number).getLengthDelimitedList());
        }

        private static ByteString set(
                UnknownFieldSet message, int number, List<ByteString> values) {
            UnknownFieldSet.Builder edited = message.toBuilder().clearField(number);
            values.forEach(value -> edited.mergeLengthDelimitedField(number, value));
            return edited.build().toByteString();
        }

        private static ByteString encode(OwnerReference reference) {
            UnknownFieldSet.Builder message =
                    UnknownFieldSet.newBuilder()
                            .mergeLengthDelimitedField(
                                    KIND, ByteString.copyFromUtf8(reference.kind()))
                            .mergeLengthDelimitedField(
                                    NAME, ByteString.copyFromUtf8(reference.name()))
                            .mergeLengthDelimitedField(
                                    UID, ByteString.copyFromUtf8(reference.uid()))
                            .mergeLengthDelimitedField(
                                    API_VERSION, ByteString.copyFromUtf8(reference.apiVersion()));
            if (reference.controller()) {
                message.mergeVarintField(CONTROLLER, 1);
            }
            if (reference.blockOwnerDeletion()) {
                message.mergeVarintField(BLOCK_OWNER_DELETION, 1);
            }
            return message.build().toByteString();
        }
    }
}
