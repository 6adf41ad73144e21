package io.metastore.http.gateway;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.core.JsonToken;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.util.HashMap;
import java.util.HashSet;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * Converts JSON to a message and rejects the same input as etcd, with the same errors if it is
 * JSON. protobuf's own parser accepts duplicate fields and strings as booleans, and a few bytes
 * such as {@code 1e30000000} keep it busy for minutes. This class takes time proportional to the
 * length of the text. Used by one thread.
 */
final class JsonReader {
    /** Fields by both forms of their name. */
    private static final Map<Descriptor, Map<String, FieldDescriptor>> FIELDS =
            new ConcurrentHashMap<>();

    private static final JsonFactory FACTORY =
            JsonFactory.builder()
                    .disable(JsonFactory.Feature.INTERN_FIELD_NAMES)
                    .streamReadConstraints(
                            StreamReadConstraints.builder()
                                    .maxNestingDepth(JsonMessages.DEPTH_MAX)
                                    // JsonMessages limits the length of the whole value.
                                    .maxStringLength(Integer.MAX_VALUE)
                                    .maxNameLength(Integer.MAX_VALUE)
                                    .maxNumberLength(Integer.MAX_VALUE)
                                    .build())
                    .build();

    private final JsonParser parser;
    private final ByteBuffer json;
    private final JsonScalars scalars;

    private JsonReader(JsonParser parser, ByteBuffer json) {
        this.parser = parser;
        this.json = json;
        this.scalars = new JsonScalars(parser, json);
    }

    /**
     * @param json one JSON value, in an array
     * @throws JsonRefusedException if it does not match the message type
     * @throws IOException if it is not JSON
     */
    static Message read(Message prototype, ByteBuffer json)
            throws IOException, JsonRefusedException {
        if (!isUtf8(json)) {
            throw new IOException("expected UTF-8 without a byte order mark");
        }
        int start = json.arrayOffset() + json.position();
        // A factory remembers all names that its parsers have read, and clients choose them.
        JsonFactory factory = FACTORY.copy();
        try (JsonParser parser = factory.createParser(json.array(), start, json.remaining())) {
            parser.nextToken();
            return new JsonReader(parser, json).message(prototype.newBuilderForType());
        }
    }

    /** The parser would guess other encodings from the first characters, as many programs do. */
    private static boolean isUtf8(ByteBuffer json) {
        boolean ascii = json.get(json.position()) >= 0;
        for (int i = json.position(); i < Math.min(json.limit(), json.position() + 4); i++) {
            ascii &= json.get(i) != 0;
        }
        return ascii;
    }

    private Message message(Message.Builder builder) throws IOException, JsonRefusedException {
        expect(JsonToken.START_OBJECT);
        Map<String, FieldDescriptor> fields =
                FIELDS.computeIfAbsent(builder.getDescriptorForType(), JsonReader::names);
        Set<Object> given = new HashSet<>();
        while (parser.nextToken() != JsonToken.END_OBJECT) {
            FieldDescriptor field = fields.get(parser.currentName());
            if (field == null) {
                parser.nextToken();
                parser.skipChildren();
                continue;
            }
            var name = JsonPlace.of(parser, json);
            if (!given.add(field)) {
                throw name.refused("duplicate field " + name.text());
            }
            if (parser.nextToken() != JsonToken.VALUE_NULL) {
                OneofDescriptor choice = field.getContainingOneof();
                if (choice != null && !given.add(choice)) {
                    throw name.refused(
                            "error parsing %s, oneof %s is already set"
                                    .formatted(name.text(), choice.getFullName()));
                }
                set(builder, field);
            }
        }
        return builder.buildPartial();
    }

    private void set(Message.Builder builder, FieldDescriptor field)
            throws IOException, JsonRefusedException {
        if (!field.isRepeated()) {
            Object value = value(builder, field);
            if (value != null) {
                builder.setField(field, value);
            }
            return;
        }
        expect(JsonToken.START_ARRAY);
        while (parser.nextToken() != JsonToken.END_ARRAY) {
            Object value = value(builder, field);
            if (value != null) {
                builder.addRepeatedField(field, value);
            }
        }
    }

    private @Nullable Object value(Message.Builder builder, FieldDescriptor field)
            throws IOException, JsonRefusedException {
        return field.getJavaType() == FieldDescriptor.JavaType.MESSAGE
                ? message(builder.newBuilderForField(field))
                : scalars.read(field);
    }

    private void expect(JsonToken token) throws IOException, JsonRefusedException {
        if (parser.currentToken() != token) {
            var place = JsonPlace.of(parser, json);
            throw new JsonRefusedException(
                    "syntax error %s: unexpected token %s".formatted(place, place.text()));
        }
    }

    private static Map<String, FieldDescriptor> names(Descriptor message) {
        Map<String, FieldDescriptor> names = new HashMap<>();
        for (FieldDescriptor field : message.getFields()) {
            names.put(field.getName(), field);
            names.put(field.getJsonName(), field);
        }
        return names;
    }
}
