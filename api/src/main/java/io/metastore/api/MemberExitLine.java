package io.metastore.api;

import java.util.Optional;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;

/**
 * Reads what the fatal line in a member's log adds to its exit code, in the text and JSON layouts.
 */
public final class MemberExitLine {
    /**
     * The field with the hexadecimal ID of a member that has served, but whose data directory is
     * empty. Such a member exits with {@link MemberExitCodes#FAILURE}, as in all releases.
     */
    public static final String WITHOUT_DATA = "member-without-data";

    private static final Pattern WITHOUT_DATA_FIELD =
            Pattern.compile("(?m)[ \"]" + WITHOUT_DATA + "(?:=|\":\")([0-9a-f]{1,16})(?:\"|$)");
    private static final Pattern FATAL =
            Pattern.compile(
                    "(?m)^\\S+ FATAL (.*)|^\\{\"level\": \"fatal\".*?\"msg\":\"((?:[^\"\\\\]|\\\\[^n])*+)");

    private MemberExitLine() {}

    /** The value of {@link #WITHOUT_DATA} in the end of a log. */
    public static Optional<Long> memberWithoutData(String log) {
        return last(WITHOUT_DATA_FIELD, log)
                .map(field -> Long.parseUnsignedLong(field.group(1), 16));
    }

    /** The first line of the last fatal message, which tells people the cause. */
    public static Optional<String> headline(String log) {
        return last(FATAL, log).map(line -> line.group(line.group(1) == null ? 2 : 1));
    }

    private static Optional<MatchResult> last(Pattern pattern, String log) {
        return pattern.matcher(log).results().reduce((earlier, later) -> later);
    }
}
