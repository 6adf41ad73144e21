package io.metastore.text;

/**
 * Escapes the characters that a terminal obeys instead of showing them: control characters, and
 * those that end a line or change the direction of the text. The escapes are those of JSON, so a
 * line of JSON keeps its meaning.
 */
public final class ControlCharacters {
    private static final String OF_DIRECTION =
            "\u061c\u200e\u200f\u202a\u202b\u202c\u202d\u202e\u2066\u2067\u2068\u2069";
    private static final String SEPARATORS = "\u2028\u2029";

    private ControlCharacters() {}

    /** Escapes all of them, so that the result is one line. */
    public static String escaped(String text) {
        return escaped(text, "");
    }

    /** Escapes all but line feeds and tabs. */
    public static String escapedInLines(String text) {
        return escaped(text, "\n\t");
    }

    private static String escaped(String text, String kept) {
        var shown = new StringBuilder(text.length());
        for (int i = 0; i < text.length(); i++) {
            char character = text.charAt(i);
            if (isControl(character) && kept.indexOf(character) < 0) {
                shown.append(escape(character));
            } else {
                shown.append(character);
            }
        }
        return shown.toString();
    }

    private static boolean isControl(char character) {
        return Character.isISOControl(character)
                || OF_DIRECTION.indexOf(character) >= 0
                || SEPARATORS.indexOf(character) >= 0;
    }

    private static String escape(char character) {
        return switch (character) {
            case '\n' -> "\\n";
            case '\r' -> "\\r";
            case '\t' -> "\\t";
            default -> "\\u%04x".formatted((int) character);
        };
    }
}
