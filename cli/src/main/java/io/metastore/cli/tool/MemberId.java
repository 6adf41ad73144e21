package io.metastore.cli.tool;

import java.util.HexFormat;

/** The ID of a member in hexadecimal. */
public record MemberId(long value) {
    private static final int DIGITS_MAX = 16;

    /**
     * Parses the format of {@link #toString}.
     *
     * @throws IllegalArgumentException if it is invalid
     */
    public static MemberId parse(String text) {
        if (text.isEmpty()
                || text.length() > DIGITS_MAX
                || !text.chars().allMatch(HexFormat::isHexDigit)) {
            throw new IllegalArgumentException(
                    "a member ID has up to 16 hexadecimal digits; see metastore member list");
        }
        return new MemberId(HexFormat.fromHexDigitsToLong(text));
    }

    @Override
    public String toString() {
        return Long.toHexString(value);
    }
}
