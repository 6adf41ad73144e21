package io.metastore.text;

import java.util.regex.Pattern;

/** Formats commands that users copy to a shell. */
public final class ShellWord {
    private static final Pattern PLAIN = Pattern.compile("[\\w@%+=:,./-]+");

    private ShellWord() {}

    /**
     * The command that starts this program, as the user typed it if the launcher passes that on.
     */
    public static String program() {
        return quote(System.getProperty("io.metastore.command", "metastore"));
    }

    /** Returns the word in quotes if a shell needs them. */
    public static String quote(String word) {
        return PLAIN.matcher(word).matches() ? word : "'" + word.replace("'", "'\\''") + "'";
    }
}
