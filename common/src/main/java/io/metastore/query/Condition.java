package io.metastore.query;

import com.fasterxml.jackson.core.io.NumberInput;
import com.fasterxml.jackson.databind.JsonNode;
import java.math.BigDecimal;
import java.util.List;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Says that a field exists or passes a test, or the opposite.
 *
 * @param test for a field that is there and not null
 * @param missingPasses what a missing field counts as, before the negation
 * @param values what the test compares with, if it is one for equality; otherwise empty
 */
record Condition(
        FieldPath path,
        boolean negated,
        Predicate<JsonNode> test,
        boolean missingPasses,
        List<String> values) {

    Condition(FieldPath path, boolean negated, Predicate<JsonNode> test, boolean missingPasses) {
        this(path, negated, test, missingPasses, List.of());
    }

    static Condition exists(FieldPath path, boolean negated) {
        return new Condition(path, negated, field -> true, false);
    }

    /**
     * The field, or one of its elements, has one of the values. {@link IndexedField} must agree.
     */
    static Condition oneOf(
            FieldPath path, boolean negated, List<String> values, boolean missingPasses) {
        List<BigDecimal> numbers =
                values.stream().map(Condition::number).filter(Objects::nonNull).toList();
        Predicate<JsonNode> test =
                field ->
                        field.isNumber()
                                ? numbers.stream()
                                        .anyMatch(each -> each.compareTo(field.decimalValue()) == 0)
                                : field.isValueNode() && values.contains(field.asText());
        return new Condition(path, negated, field -> any(field, test), missingPasses, values);
    }

    /** The field, or one of its elements, is a number or the text of one, and passes the test. */
    static Condition ofNumber(FieldPath path, Predicate<BigDecimal> accepted) {
        Predicate<JsonNode> test =
                field -> {
                    BigDecimal number =
                            field.isNumber() ? field.decimalValue() : number(field.asText());
                    return number != null && accepted.test(number);
                };
        return new Condition(path, false, field -> any(field, test), false);
    }

    /** Null if the text is no number. */
    static @Nullable BigDecimal number(String text) {
        try {
            // The parser of Java takes seconds for a value that is full of digits.
            return NumberInput.parseBigDecimal(text, true);
        } catch (NumberFormatException | ArithmeticException notOne) {
            return null;
        }
    }

    private static boolean any(JsonNode field, Predicate<JsonNode> test) {
        return field.isArray()
                ? field.valueStream().anyMatch(element -> any(element, test))
                : test.test(field);
    }

    boolean holdsFor(JsonNode field) {
        boolean missing = field.isMissingNode() || field.isNull();
        return (missing ? missingPasses : test.test(field)) != negated;
    }
}
