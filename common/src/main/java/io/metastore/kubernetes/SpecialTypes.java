package io.metastore.kubernetes;

import com.fasterxml.jackson.core.JsonFactory;
import com.fasterxml.jackson.core.JsonProcessingException;
import com.fasterxml.jackson.core.StreamReadConstraints;
import com.fasterxml.jackson.databind.DeserializationFeature;
import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.cfg.JsonNodeFeature;
import com.fasterxml.jackson.databind.json.JsonMapper;
import com.fasterxml.jackson.databind.node.JsonNodeFactory;
import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.Descriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Message;
import java.math.BigDecimal;
import java.time.DateTimeException;
import java.time.Duration;
import java.time.Instant;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.List;
import java.util.Map;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Messages that are not objects in Kubernetes' JSON, but texts, numbers, lists or JSON. */
final class SpecialTypes {
    private static final JsonNodeFactory NODES = JsonNodeFactory.instance;

    /** Leaves room for the object around it, because JSON is written up to a depth of 1,000. */
    private static final int DEPTH_MAX = 500;

    private static final ObjectMapper JSON =
            JsonMapper.builder(
                            JsonFactory.builder()
                                    .streamReadConstraints(
                                            StreamReadConstraints.builder()
                                                    .maxNestingDepth(DEPTH_MAX)
                                                    .build())
                                    .build())
                    .enable(DeserializationFeature.FAIL_ON_TRAILING_TOKENS)
                    .enable(DeserializationFeature.USE_BIG_DECIMAL_FOR_FLOATS)
                    .disable(JsonNodeFeature.STRIP_TRAILING_BIGDECIMAL_ZEROES)
                    .build();

    private static final DateTimeFormatter SECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss'Z'").withZone(ZoneOffset.UTC);
    private static final DateTimeFormatter MICROSECONDS =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSSSSS'Z'").withZone(ZoneOffset.UTC);

    private static final List<String> UNITS_BELOW_A_SECOND = List.of("ns", "µs", "ms");

    private static final Map<String, Function<Message, JsonNode>> TRANSLATIONS =
            Map.of(
                    "Time", message -> time(message, SECONDS),
                    "MicroTime", message -> time(message, MICROSECONDS),
                    "Duration",
                            message -> NODES.textNode(duration((Long) field(message, "duration"))),
                    "Quantity", message -> NODES.textNode((String) field(message, "string")),
                    "IntOrString", SpecialTypes::intOrString,
                    "FieldsV1", message -> json((ByteString) field(message, "Raw")),
                    "RawExtension", message -> json((ByteString) field(message, "raw")),
                    "JSON", message -> json((ByteString) field(message, "raw")));

    /** The beginning of the names of messages that are either a schema or their other field. */
    private static final String EITHER = "JSONSchemaPropsOr";

    private SpecialTypes() {}

    /** Whether {@link #shownField} or {@link #toJson} has a result for messages of this type. */
    static boolean isOne(Descriptor type) {
        String name = Schema.name(type);
        return TRANSLATIONS.containsKey(name) || name.startsWith(EITHER) || isList(type);
    }

    private static boolean isList(Descriptor type) {
        return type.getFieldCount() == 1 && Schema.rule(type.getField(0)) == Schema.Rule.ONLY;
    }

    /** The field that JSON has in the place of the message; null for most messages. */
    static @Nullable FieldDescriptor shownField(Message message) {
        Descriptor type = message.getDescriptorForType();
        if (Schema.name(type).startsWith(EITHER)) {
            FieldDescriptor schema = type.findFieldByName("schema");
            return message.hasField(schema) ? schema : type.getField(1 - schema.getIndex());
        }
        return isList(type) ? type.getField(0) : null;
    }

    /** Returns null for a message that is an object in JSON, and bytes if it cannot be read. */
    static @Nullable JsonNode toJson(Message message) {
        var translation = TRANSLATIONS.get(Schema.name(message.getDescriptorForType()));
        return translation == null ? null : translation.apply(message);
    }

    /** No time at all is the zero time of Go, which Kubernetes shows as null. */
    private static JsonNode time(Message message, DateTimeFormatter format) {
        if (message.getAllFields().isEmpty()) {
            return NODES.nullNode();
        }
        long seconds = (Long) field(message, "seconds");
        int nanos = (Integer) field(message, "nanos");
        try {
            return NODES.textNode(format.format(Instant.ofEpochSecond(seconds, nanos)));
        } catch (DateTimeException e) {
            return NODES.numberNode(seconds);
        }
    }

    /** As Go writes it, such as {@code 1h30m0s}, {@code 1.5s} or {@code 100ms}. */
    static String duration(long nanos) {
        Duration length = Duration.ofNanos(nanos).abs();
        String sign = nanos < 0 ? "-" : "";
        int part = length.toNanosPart();
        if (length.toSeconds() == 0 && part > 0) {
            int unit = part < 1_000 ? 0 : part < 1_000_000 ? 1 : 2;
            return sign + decimal(part, 3 * unit) + UNITS_BELOW_A_SECOND.get(unit);
        }
        return sign
                + (length.toHours() > 0 ? length.toHours() + "h" : "")
                + (length.toMinutes() > 0 ? length.toMinutesPart() + "m" : "")
                + decimal(length.toSecondsPart() * 1_000_000_000L + part, 9)
                + "s";
    }

    private static String decimal(long number, int decimals) {
        BigDecimal value = BigDecimal.valueOf(number, decimals);
        return value.signum() == 0 ? "0" : value.stripTrailingZeros().toPlainString();
    }

    private static JsonNode intOrString(Message message) {
        boolean isText = (Long) field(message, "type") == 1;
        return isText
                ? NODES.textNode((String) field(message, "strVal"))
                : NODES.numberNode((Integer) field(message, "intVal"));
    }

    /** Parses the JSON, because a client may have stored anything in its place. */
    private static JsonNode json(ByteString raw) {
        try {
            JsonNode parsed = JSON.readTree(raw.toStringUtf8());
            return parsed.isMissingNode() ? NODES.nullNode() : parsed;
        } catch (JsonProcessingException | NumberFormatException e) {
            return NODES.binaryNode(raw.toByteArray());
        }
    }

    private static Object field(Message message, String name) {
        return message.getField(message.getDescriptorForType().findFieldByName(name));
    }
}
