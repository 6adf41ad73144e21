package io.metastore.cli.output;

import com.google.protobuf.ByteString;
import com.google.protobuf.Descriptors.EnumValueDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor;
import com.google.protobuf.Descriptors.FieldDescriptor.JavaType;
import com.google.protobuf.Descriptors.OneofDescriptor;
import com.google.protobuf.Message;
import io.metastore.text.ControlCharacters;
import java.lang.reflect.RecordComponent;
import java.math.BigDecimal;
import java.util.Base64;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * JSON as Go's {@code encoding/json} writes etcd's messages: names and order of the .proto files,
 * numbers for 64-bit integers and enums, base64 for bytes, and nothing for default values.
 */
public final class GoJson {
    private final StringBuilder text = new StringBuilder();
    private final Style style;

    private enum Style {
        GO,
        READABLE,
        PLAIN
    }

    private GoJson(Style style) {
        this.style = style;
    }

    /**
     * One line of JSON with its line feed.
     *
     * @param value a message, or records, maps, lists, strings, numbers, booleans, bytes and null
     */
    public static String line(@Nullable Object value) {
        return new GoJson(Style.GO).toLine(value);
    }

    /**
     * Like {@link #line}, with bytes as text. Those that are no valid UTF-8 are in base64, in a
     * field whose name ends with 64.
     */
    public static String readableLine(@Nullable Object value) {
        return ControlCharacters.escapedInLines(new GoJson(Style.READABLE).toLine(value));
    }

    /** Like {@link #line}, but escapes only what JSON requires, as the other tools do. */
    public static String plainLine(@Nullable Object value) {
        return new GoJson(Style.PLAIN).toLine(value);
    }

    private String toLine(@Nullable Object value) {
        write(value);
        return text.append('\n').toString();
    }

    /** The fields of a message, so that callers can add more. */
    public static Map<String, @Nullable Object> fields(Message message) {
        Map<String, @Nullable Object> fields = new LinkedHashMap<>();
        for (FieldDescriptor field : message.getDescriptorForType().getFields()) {
            boolean present =
                    field.isRepeated()
                            ? message.getRepeatedFieldCount(field) > 0
                            : message.hasField(field);
            if (present) {
                OneofDescriptor choice = field.getContainingOneof();
                Object value = value(field, message.getField(field));
                if (choice == null) {
                    fields.put(field.getName(), value);
                } else {
                    // Go keeps the choice in a separate field, whose name is capitalized.
                    String name = choice.getName();
                    fields.put(
                            Character.toUpperCase(name.charAt(0)) + name.substring(1),
                            Map.of(field.getName(), value));
                }
            }
        }
        return fields;
    }

    /** The components of a public record, without those that are null. */
    public static Map<String, Object> fields(Record result) {
        Map<String, Object> fields = new LinkedHashMap<>();
        for (RecordComponent component : result.getClass().getRecordComponents()) {
            try {
                Object value = component.getAccessor().invoke(result);
                if (value != null) {
                    fields.put(component.getName(), value);
                }
            } catch (ReflectiveOperationException e) {
                throw new IllegalArgumentException("no JSON form of " + result.getClass(), e);
            }
        }
        return fields;
    }

    private static Object value(FieldDescriptor field, Object value) {
        boolean unsigned =
                field.getType() == FieldDescriptor.Type.UINT64
                        || field.getType() == FieldDescriptor.Type.UINT32;
        if (unsigned && field.getJavaType() == JavaType.LONG) {
            return new Unsigned((Long) value);
        }
        return unsigned ? (Object) Integer.toUnsignedLong((Integer) value) : value;
    }

    /** A text that is JSON already. */
    public record Raw(String json) {
        @Override
        public String toString() {
            return json;
        }
    }

    /** A number that Java shows as negative if it is large. */
    public record Unsigned(long value) {
        @Override
        public String toString() {
            return Long.toUnsignedString(value);
        }
    }

    private void write(@Nullable Object value) {
        if (value instanceof Message message) {
            write(fields(message));
        } else if (value instanceof Raw || value instanceof Unsigned) {
            text.append(value);
        } else if (value instanceof Record result) {
            write(fields(result));
        } else if (value instanceof Double number && Double.isFinite(number)) {
            // Java would write a large one with an exponent.
            text.append(BigDecimal.valueOf(number).toPlainString());
        } else if (value instanceof Map<?, ?> map) {
            object(map);
        } else if (value instanceof List<?> list) {
            array(list);
        } else if (value instanceof ByteString bytes) {
            quoted(Base64.getEncoder().encodeToString(bytes.toByteArray()));
        } else if (value instanceof EnumValueDescriptor constant) {
            text.append(constant.getNumber());
        } else if (value instanceof String string) {
            quoted(string);
        } else if (value instanceof Enum<?> constant) {
            quoted(constant.name());
        } else {
            text.append(value);
        }
    }

    private void object(Map<?, ?> map) {
        text.append('{');
        Iterator<? extends Map.Entry<?, ?>> entries = map.entrySet().iterator();
        while (entries.hasNext()) {
            Map.Entry<?, ?> entry = entries.next();
            String name = String.valueOf(entry.getKey());
            if (style == Style.READABLE && entry.getValue() instanceof ByteString bytes) {
                boolean valid = bytes.isValidUtf8();
                quoted(valid ? name : name + "64");
                text.append(':');
                write(valid ? bytes.toStringUtf8() : bytes);
            } else {
                quoted(name);
                text.append(':');
                write(entry.getValue());
            }
            text.append(entries.hasNext() ? "," : "");
        }
        text.append('}');
    }

    private void array(List<?> list) {
        text.append('[');
        Iterator<?> values = list.iterator();
        while (values.hasNext()) {
            write(values.next());
            text.append(values.hasNext() ? "," : "");
        }
        text.append(']');
    }

    private void quoted(String value) {
        text.append('"');
        for (int letter : value.chars().toArray()) {
            switch (letter) {
                case '"' -> text.append("\\\"");
                case '\\' -> text.append("\\\\");
                case '\n' -> text.append("\\n");
                case '\r' -> text.append("\\r");
                case '\t' -> text.append("\\t");
                case '\b' -> text.append("\\b");
                case '\f' -> text.append("\\f");
                case '<', '>', '&', 0x2028, 0x2029 -> unicode(letter);
                default -> {
                    if (letter < ' ') {
                        unicode(letter);
                    } else {
                        text.append((char) letter);
                    }
                }
            }
        }
        text.append('"');
    }

    private void unicode(int letter) {
        if (style != Style.PLAIN) {
            text.append("\\u%04x".formatted(letter));
        } else {
            text.append(letter < ' ' ? "\\u%04X".formatted(letter) : Character.toString(letter));
        }
    }
}
