package io.metastore.cli.output;

import com.google.protobuf.ByteString;
import java.nio.ByteBuffer;
import java.nio.charset.CharacterCodingException;
import java.nio.charset.StandardCharsets;
import java.util.function.IntFunction;

/** Quotes bytes as Go's {@code %q} does: readable text stays, everything else is escaped. */
public final class GoQuote {
    private static final int UTF8_BYTES_MAX = 4;

    private GoQuote() {}

    public static String of(ByteString bytes) {
        return '"' + escaped(bytes, GoQuote::escaped) + '"';
    }

    /**
     * Escapes what could change the state of a terminal or would not be visible there.
     *
     * @param kept control characters that stay as they are
     */
    static String forTerminal(ByteString bytes, String kept) {
        String plain = kept + "\"\\";
        return escaped(
                bytes,
                character ->
                        plain.indexOf(character) >= 0
                                ? Character.toString(character)
                                : escaped(character));
    }

    /**
     * The beginning of a value in quotes, and its length if it is longer.
     *
     * @param bytesMax how much of it is shown
     */
    public static String beginning(ByteString value, int bytesMax) {
        return value.size() <= bytesMax
                ? of(value)
                : "%s… (%d bytes)".formatted(of(value.substring(0, bytesMax)), value.size());
    }

    private static String escaped(ByteString bytes, IntFunction<String> form) {
        var text = new StringBuilder();
        int position = 0;
        while (position < bytes.size()) {
            int length = characterLength(bytes, position);
            if (length == 0) {
                text.append("\\x%02x".formatted(bytes.byteAt(position)));
                position++;
            } else {
                int end = position + length;
                text.append(
                        form.apply(bytes.substring(position, end).toStringUtf8().codePointAt(0)));
                position = end;
            }
        }
        return text.toString();
    }

    /** The number of bytes of the character at a position, or 0 if there is no valid one. */
    private static int characterLength(ByteString bytes, int position) {
        if (bytes.byteAt(position) >= 0) {
            return 1;
        }
        for (int length = 2; length <= UTF8_BYTES_MAX; length++) {
            if (position + length <= bytes.size()
                    && isOneCharacter(bytes.substring(position, position + length))) {
                return length;
            }
        }
        return 0;
    }

    private static boolean isOneCharacter(ByteString bytes) {
        try {
            var text =
                    StandardCharsets.UTF_8
                            .newDecoder()
                            .decode(ByteBuffer.wrap(bytes.toByteArray()));
            return text.codePoints().count() == 1;
        } catch (CharacterCodingException e) {
            return false;
        }
    }

    private static String escaped(int character) {
        return switch (character) {
            case '"' -> "\\\"";
            case '\\' -> "\\\\";
            case 7 -> "\\a";
            case '\b' -> "\\b";
            case '\f' -> "\\f";
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            case 11 -> "\\v";
            default -> {
                if (character < ' ' || character == 127) {
                    yield "\\x%02x".formatted(character);
                }
                if (isPrintable(character)) {
                    yield Character.toString(character);
                }
                yield character < 0x10000
                        ? "\\u%04x".formatted(character)
                        : "\\U%08x".formatted(character);
            }
        };
    }

    private static boolean isPrintable(int character) {
        return switch (Character.getType(character)) {
            case Character.CONTROL,
                    Character.FORMAT,
                    Character.SURROGATE,
                    Character.PRIVATE_USE,
                    Character.UNASSIGNED,
                    Character.LINE_SEPARATOR,
                    Character.PARAGRAPH_SEPARATOR ->
                    false;
            case Character.SPACE_SEPARATOR -> character == ' ';
            default -> true;
        };
    }
}
