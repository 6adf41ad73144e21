package io.metastore.cli.etcdctl.kv;

import com.google.protobuf.ByteString;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Numbers;
import java.io.ByteArrayOutputStream;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * Splits a line of input into words. As in etcdctl, text in double quotes has the escapes of Go,
 * and text in single quotes has none. {@link Numbers#bytes} returns the bytes of a word.
 */
public final class QuotedWords {
    /** Possessive, because a pattern that can go back needs stack for each character. */
    static final String DOUBLE_QUOTED = "\"(?:[^\"\\\\]++|\\\\.)*+\"";

    private static final Pattern WORD =
            Pattern.compile("(" + DOUBLE_QUOTED + "|'[^']*+')|\\S++", Pattern.DOTALL);
    private static final Pattern ESCAPE =
            Pattern.compile(
                    "\\\\(x\\p{XDigit}{2}|u\\p{XDigit}{4}|U\\p{XDigit}{8}|[0-3][0-7]{2}|.)",
                    Pattern.DOTALL);
    private static final String LETTERS = "abfnrtv\\\"";
    private static final String MEANINGS = "\007\b\f\n\r\t\013\\\"";

    private QuotedWords() {}

    /** Like {@link #split}, but a line that begins with {@code #} has no words. */
    public static List<String> ofCommand(String line) {
        return line.stripLeading().startsWith("#") ? List.of() : split(line);
    }

    /**
     * Returns the words without their quotes.
     *
     * @throws CommandFailure for an unknown escape, or if it is unclear where a word ends
     */
    public static List<String> split(String line) {
        List<String> words = new ArrayList<>();
        Matcher matcher = WORD.matcher(line);
        while (matcher.find()) {
            String word = matcher.group();
            if (matcher.group(1) != null) {
                checkEnd(line, matcher.end());
                words.add(unquoted(word));
            } else if (word.startsWith("\"") || word.startsWith("'")) {
                throw invalid("the quote in column %d is not closed", matcher.start() + 1);
            } else {
                words.add(word);
            }
        }
        return words;
    }

    /** Text right after a closing quote means that the quote was meant as part of the word. */
    static void checkEnd(String line, int end) {
        if (end < line.length() && !Character.isWhitespace(line.charAt(end))) {
            throw invalid(
                    "a space must follow the closing quote in column %d; within double quotes,"
                            + " write \\\" for a quote",
                    end);
        }
    }

    /** The text between quotes of any kind. */
    static String unquoted(String quoted) {
        String text = quoted.substring(1, quoted.length() - 1);
        if (!quoted.startsWith("\"")) {
            return text;
        }
        var bytes = new ByteArrayOutputStream();
        Matcher escape = ESCAPE.matcher(text);
        int position = 0;
        while (escape.find()) {
            bytes.writeBytes(utf8(text.substring(position, escape.start())));
            bytes.writeBytes(meaning(escape.group(1)));
            position = escape.end();
        }
        bytes.writeBytes(utf8(text.substring(position)));
        return Numbers.argument(ByteString.copyFrom(bytes.toByteArray()));
    }

    private static byte[] meaning(String escape) {
        char kind = escape.charAt(0);
        if (LETTERS.indexOf(kind) >= 0) {
            return new byte[] {(byte) MEANINGS.charAt(LETTERS.indexOf(kind))};
        }
        if (escape.length() == 3) {
            int value =
                    kind == 'x' ? Integer.parseInt(escape, 1, 3, 16) : Integer.parseInt(escape, 8);
            return new byte[] {(byte) value};
        }
        if (escape.length() > 3) {
            int character = Integer.parseUnsignedInt(escape.substring(1), 16);
            if (Character.isValidCodePoint(character)
                    && Character.getType(character) != Character.SURROGATE) {
                return utf8(Character.toString(character));
            }
        }
        throw invalid(
                "\\%s is not a valid escape; write \\\\ for a backslash, or use single quotes",
                escape);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }

    private static CommandFailure invalid(String format, Object detail) {
        return new CommandFailure(
                ExitCode.INVALID_INPUT, "invalid syntax: " + format.formatted(detail));
    }
}
