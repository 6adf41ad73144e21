package io.metastore.cli.flags;

import com.google.protobuf.ByteString;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;

/** Reads numbers and reports errors in Go's words, which etcdctl passes on. */
public final class Numbers {
    /** A byte that is not text is this plus its value: half a character, which no text contains. */
    private static final int BYTE_BASE = 0xDC00;

    private Numbers() {}

    /** Reads a decimal number of 64 bits. */
    public static long decimal(String text) {
        try {
            return Long.parseLong(text);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(problem(text), e);
        }
    }

    /** Reads a lease or member ID in hexadecimal. */
    public static long hexadecimal(String text, String function) {
        try {
            return Long.parseUnsignedLong(text, 16);
        } catch (NumberFormatException e) {
            throw new IllegalArgumentException(syntax(function, text), e);
        }
    }

    /** The lease in an argument. */
    public static long lease(String text) {
        try {
            return hexadecimal(text, "ParseInt");
        } catch (IllegalArgumentException wrong) {
            throw CommandFailure.arguments(
                    "bad lease ID arg (%s), expecting ID in Hex".formatted(wrong.getMessage()));
        }
    }

    /** Why a text is not a decimal number of 64 bits; empty if it is one. */
    static String problem(String text) {
        try {
            Long.parseLong(text);
            return "";
        } catch (NumberFormatException e) {
            return text.matches("[+-]?\\d+")
                    ? "strconv.ParseInt: parsing \"%s\": value out of range".formatted(text)
                    : syntax("ParseInt", text);
        }
    }

    static String syntax(String function, String text) {
        return "strconv.%s: parsing \"%s\": invalid syntax".formatted(function, text);
    }

    /** The bytes of an argument. */
    public static ByteString bytes(String argument) {
        var bytes = new ByteArrayOutputStream();
        for (int character : argument.codePoints().toArray()) {
            if (character >= BYTE_BASE && character <= BYTE_BASE + 0xFF) {
                bytes.write(character - BYTE_BASE);
            } else {
                bytes.writeBytes(Character.toString(character).getBytes(StandardCharsets.UTF_8));
            }
        }
        return ByteString.copyFrom(bytes.toByteArray());
    }

    /** The argument for which {@link #bytes} returns these bytes, even if they are not text. */
    public static String argument(ByteString bytes) {
        if (bytes.isValidUtf8()) {
            return bytes.toStringUtf8();
        }
        var argument = new StringBuilder();
        for (byte each : bytes.toByteArray()) {
            argument.append((char) (each >= 0 ? each : BYTE_BASE + Byte.toUnsignedInt(each)));
        }
        return argument.toString();
    }
}
