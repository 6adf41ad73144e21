package io.metastore.api;

/**
 * How a command says that a location has no continuous backup. The operator tells that from other
 * failures by these words, which released images print too.
 */
public final class MissingBackup {
    private static final String WORDS = "there is no continuous backup at ";

    private MissingBackup() {}

    public static String text(String location, String cause) {
        return WORDS + location + ": " + cause;
    }

    /** Whether the error of a command begins like that. */
    public static boolean isReportedBy(String error) {
        return error.startsWith(WORDS);
    }
}
