package io.metastore.rest.resource;

import io.metastore.input.JsonInput;
import java.lang.reflect.RecordComponent;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Reads a body into a record, as strictly and with the same problems as all other bodies. A {@code
 * boolean}, a {@code long}, a list and what is {@code @Nullable} may be missing.
 */
final class RecordInput {
    private RecordInput() {}

    static Object read(Class<?> type, JsonInput input) {
        RecordComponent[] fields = type.getRecordComponents();
        Object[] values = Stream.of(fields).map(field -> value(field, input)).toArray();
        input.end();
        try {
            return type.getConstructors()[0].newInstance(values);
        } catch (ReflectiveOperationException e) {
            throw new IllegalStateException("cannot create " + type, e);
        }
    }

    private static @Nullable Object value(RecordComponent field, JsonInput input) {
        String name = field.getName();
        Object value =
                switch (field.getType().getSimpleName()) {
                    case "String" -> input.text(name);
                    case "ByteString" -> input.bytes(name);
                    case "List" -> isNullable(field) && !input.has(name) ? null : input.texts(name);
                    case "long" -> input.number(name, 0);
                    case "boolean" -> input.flag(name);
                    case "Long" -> input.has(name) ? input.number(name, 0) : null;
                    case "Boolean" -> input.has(name) ? input.flag(name) : null;
                    default -> {
                        if (!field.getType().isRecord()) {
                            throw new IllegalStateException("cannot read " + field);
                        }
                        yield input.has(name) ? read(field.getType(), input.object(name)) : null;
                    }
                };
        if (value == null && !isNullable(field)) {
            throw input.invalid(name, "is missing");
        }
        return value;
    }

    private static boolean isNullable(RecordComponent field) {
        return field.getAnnotatedType().isAnnotationPresent(Nullable.class);
    }
}
