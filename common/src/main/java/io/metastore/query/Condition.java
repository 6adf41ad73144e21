package io.metastore.query;

import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import org.jspecify.annotations.Nullable;

/** Says that a field exists or has a value, or the opposite. Immutable. */
final class Condition {
    private final FieldPath path;
    private final boolean negated;
    private final @Nullable String value;
    private final @Nullable BigDecimal number;
    private final boolean equalsMissing;

    /**
     * @param value null if the field only needs to exist
     * @param label whether the field is a label. Other fields count as empty if they are missing,
     *     because Kubernetes leaves empty ones out
     */
    Condition(FieldPath path, boolean negated, @Nullable String value, boolean label) {
        this.path = path;
        this.negated = negated;
        this.value = value;
        this.number = value == null ? null : number(value);
        this.equalsMissing = !label && value != null && value.isEmpty();
    }

    private static @Nullable BigDecimal number(String text) {
        try {
            return new BigDecimal(text);
        } catch (NumberFormatException notOne) {
            return null;
        }
    }

    FieldPath path() {
        return path;
    }

    boolean holdsFor(JsonNode object) {
        JsonNode field = path.in(object);
        if (field.isMissingNode() || field.isNull()) {
            return equalsMissing != negated;
        }
        return (value == null || hasValue(field)) != negated;
    }

    private boolean hasValue(JsonNode field) {
        if (field.isArray()) {
            return field.valueStream().anyMatch(this::hasValue);
        }
        if (field.isNumber()) {
            return number != null && field.decimalValue().compareTo(number) == 0;
        }
        return field.isValueNode() && field.asText().equals(value);
    }
}
