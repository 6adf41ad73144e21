package io.metastore.cli.flags;

import java.util.Set;

/** The ways to write a boolean in the flags and variables of Go programs. */
public final class GoBoolean {
    private static final Set<String> TRUE = Set.of("1", "t", "T", "true", "TRUE", "True");
    private static final Set<String> FALSE = Set.of("0", "f", "F", "false", "FALSE", "False");

    private GoBoolean() {}

    public static boolean isValid(String text) {
        return TRUE.contains(text) || FALSE.contains(text);
    }

    /** False for any text that does not mean true. */
    public static boolean parse(String text) {
        return TRUE.contains(text);
    }
}
