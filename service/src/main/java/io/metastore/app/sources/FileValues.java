package io.metastore.app.sources;

import io.metastore.input.YamlFile.Scalar;
import io.metastore.settings.Setting;
import io.metastore.settings.ValueType;
import java.math.BigDecimal;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * Turns a value of the configuration file into the text of a flag. The type of the setting decides:
 * numbers and truth values have YAML's spellings, as in etcd, and all else stays as written.
 */
final class FileValues {
    private static final Pattern TRUE = Pattern.compile("(?i)y|yes|on");
    private static final Pattern FALSE = Pattern.compile("(?i)n|no|off");
    private static final Pattern INTEGER = Pattern.compile("[+-]?(0[xX]\\p{XDigit}+|0[0-7]+)");
    private static final Pattern BINARY_OR_OCTAL = Pattern.compile("0b[01]+|0o[0-7]+");

    /** Not {@code 10.000}, which is ten thousand in many countries. */
    private static final Pattern DECIMAL =
            Pattern.compile("[+-]?\\d+(\\.0|(\\.\\d*)?[eE][+-]?\\d{1,3})?");

    /** A smaller number is more likely meant as seconds or milliseconds. */
    private static final long OWN_NANOS_MIN = 1_000_000;

    private FileValues() {}

    /**
     * Returns what the setting's type has yet to check.
     *
     * @throws IllegalArgumentException if lists or maps are nested
     */
    static String text(Setting<?> setting, Object value) {
        if (value instanceof List<?> list) {
            return list.stream().map(each -> scalar(each).text()).collect(Collectors.joining(","));
        }
        if (value instanceof Map<?, ?> map) {
            return map.entrySet().stream()
                    .map(entry -> scalar(entry.getKey()) + "=" + truth(scalar(entry.getValue())))
                    .collect(Collectors.joining(","));
        }
        Scalar scalar = scalar(value);
        if (setting.type() instanceof ValueType.Flag) {
            return truth(scalar);
        }
        if (setting.type() instanceof ValueType.Whole) {
            return number(scalar).map(String::valueOf).orElse(scalar.text());
        }
        if (setting.type() instanceof ValueType.Span) {
            return number(scalar)
                    .filter(nanos -> !setting.own() || nanos >= OWN_NANOS_MIN)
                    .map(nanos -> Duration.ofNanos(nanos).toString())
                    .orElse(scalar.text());
        }
        return scalar.text();
    }

    private static Scalar scalar(@Nullable Object value) {
        if (value instanceof Scalar scalar) {
            return scalar;
        }
        throw new IllegalArgumentException("a value or a list of values");
    }

    private static String truth(Scalar value) {
        if (TRUE.matcher(value.text()).matches()) {
            return "true";
        }
        return FALSE.matcher(value.text()).matches() ? "false" : value.text();
    }

    private static Optional<Long> number(Scalar value) {
        if (!value.plain()) {
            return Optional.empty();
        }
        String text = value.text().replace("_", "");
        try {
            if (INTEGER.matcher(text).matches()) {
                return Optional.of(Long.decode(text));
            }
            if (BINARY_OR_OCTAL.matcher(text).matches()) {
                return Optional.of(Long.parseLong(text.substring(2), text.contains("b") ? 2 : 8));
            }
            return DECIMAL.matcher(text).matches()
                    ? Optional.of(new BigDecimal(text).longValueExact())
                    : Optional.empty();
        } catch (ArithmeticException | NumberFormatException notWhole) {
            return Optional.empty();
        }
    }
}
