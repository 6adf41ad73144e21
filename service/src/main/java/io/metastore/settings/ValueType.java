package io.metastore.settings;

import io.metastore.text.GoDuration;
import java.math.BigInteger;
import java.util.List;
import java.util.Locale;
import java.util.Optional;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * What the values of a setting look like. The canonical form is the one that the configuration tree
 * reads; an empty text stands for "not given" and is canonical in every type.
 */
public sealed interface ValueType {

    /**
     * The canonical form of a value as a user writes it.
     *
     * @throws IllegalArgumentException when it is none; the message says what is allowed
     */
    String canonical(String text);

    /** What is allowed, for documentation and errors. */
    String allowed();

    /** Any text. */
    record Text(String allowed) implements ValueType {
        @Override
        public String canonical(String text) {
            return text;
        }
    }

    /** True or false in the spellings that Go accepts. */
    record Flag() implements ValueType {
        @Override
        public String canonical(String text) {
            return switch (text) {
                case "" -> "";
                case "1", "t", "T", "true", "TRUE", "True" -> "true";
                case "0", "f", "F", "false", "FALSE", "False" -> "false";
                default -> throw new IllegalArgumentException(allowed());
            };
        }

        @Override
        public String allowed() {
            return "true or false";
        }
    }

    /** A whole number in a range, both ends included. */
    record Whole(long min, long max) implements ValueType {
        private static final Pattern NUMBER =
                Pattern.compile("([+-]?)(0[xob]|(?=\\d))((?:_?\\p{XDigit}){1,80})");

        /**
         * Reads a number as Go's flags do, as in 10_000 or 0x400. A leading zero alone does not
         * make it octal.
         */
        public static Optional<BigInteger> read(String text) {
            Matcher parts = NUMBER.matcher(text.toLowerCase(Locale.ROOT));
            if (!parts.matches()) {
                return Optional.empty();
            }
            int radix =
                    switch (parts.group(2)) {
                        case "0x" -> 16;
                        case "0o" -> 8;
                        case "0b" -> 2;
                        default -> 10;
                    };
            try {
                return Optional.of(
                        new BigInteger(parts.group(1) + parts.group(3).replace("_", ""), radix));
            } catch (NumberFormatException wrongDigit) {
                return Optional.empty();
            }
        }

        @Override
        public String canonical(String text) {
            if (text.isEmpty()) {
                return "";
            }
            return read(text)
                    .filter(number -> number.bitLength() < Long.SIZE)
                    .map(BigInteger::longValue)
                    .filter(value -> value >= min && value <= max)
                    .orElseThrow(() -> new IllegalArgumentException(allowed()))
                    .toString();
        }

        @Override
        public String allowed() {
            if (max == Long.MAX_VALUE) {
                return min == Long.MIN_VALUE ? "a whole number" : "a whole number from " + min;
            }
            return "a whole number from " + min + " to " + max;
        }
    }

    /** A time span, canonical in ISO form. */
    record Span() implements ValueType {
        @Override
        public String canonical(String text) {
            return text.isEmpty() ? "" : GoDuration.parse(text).toString();
        }

        @Override
        public String allowed() {
            return "a duration such as 100ms, 5s or 1h30m";
        }
    }

    /** One of several words. */
    record Choice(List<String> words) implements ValueType {
        public Choice {
            words = List.copyOf(words);
        }

        @Override
        public String canonical(String text) {
            if (text.isEmpty() || words.contains(text)) {
                return text;
            }
            throw new IllegalArgumentException(allowed());
        }

        @Override
        public String allowed() {
            return "one of " + String.join(", ", words);
        }
    }

    /** Comma-separated URLs. */
    record Urls() implements ValueType {
        @Override
        public String canonical(String text) {
            return text.isEmpty() ? "" : UrlList.join(UrlList.parse(text));
        }

        @Override
        public String allowed() {
            return "URLs such as http://127.0.0.1:2379, separated by commas";
        }
    }
}
