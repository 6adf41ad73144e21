package io.metastore.cli.flags;

import io.metastore.text.GoDuration;

/**
 * A flag of a command.
 *
 * @param name the name without dashes
 * @param letter the short name; a space if there is none
 * @param defaultValue the value when the flag is not given
 * @param help what it does, in one sentence
 */
public record Flag(String name, char letter, Kind kind, String defaultValue, String help) {
    /** For commands whose argument is a prefix; see {@link Arguments#prefix}. */
    public static final Flag PREFIX = text("prefix", "", "The prefix, in place of the argument.");

    /** The types of values. The names are shown in the help. */
    public enum Kind {
        BOOL(""),
        INTEGER("int"),
        TEXT("string"),
        DURATION("duration");

        private final String label;

        Kind(String label) {
            this.label = label;
        }

        public String label() {
            return label;
        }
    }

    /** A flag that is on if it is given. */
    public static Flag bool(String name, String help) {
        return new Flag(name, ' ', Kind.BOOL, "false", help);
    }

    public static Flag text(String name, String defaultValue, String help) {
        return new Flag(name, ' ', Kind.TEXT, defaultValue, help);
    }

    public static Flag integer(String name, long defaultValue, String help) {
        return new Flag(name, ' ', Kind.INTEGER, Long.toString(defaultValue), help);
    }

    public static Flag duration(String name, String defaultValue, String help) {
        return new Flag(name, ' ', Kind.DURATION, defaultValue, help);
    }

    /** The same flag with a short name. */
    public Flag or(char shortName) {
        return new Flag(name, shortName, kind, defaultValue, help);
    }

    /**
     * Checks a value.
     *
     * @throws CommandFailure with etcdctl's message if it has the wrong type
     */
    void check(String value) {
        String problem =
                switch (kind) {
                    case TEXT -> "";
                    case BOOL -> GoBoolean.isValid(value) ? "" : Numbers.syntax("ParseBool", value);
                    case INTEGER -> Numbers.problem(value);
                    case DURATION -> durationProblem(value);
                };
        if (!problem.isEmpty()) {
            String shown = letter == ' ' ? "--" + name : "-" + letter + ", --" + name;
            throw new CommandFailure(
                    ExitCodes.ERROR,
                    "invalid argument \"%s\" for \"%s\" flag: %s".formatted(value, shown, problem));
        }
    }

    private static String durationProblem(String value) {
        try {
            GoDuration.parse(value);
            return "";
        } catch (IllegalArgumentException malformed) {
            return "time: invalid duration \"%s\"; use a value such as 500ms or 5s"
                    .formatted(value);
        }
    }
}
