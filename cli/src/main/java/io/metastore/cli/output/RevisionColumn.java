package io.metastore.cli.output;

/** The first column of a list of changes or keys. */
public final class RevisionColumn {
    /** A revision has this many digits after a recovery, and one list may span that. */
    private static final int DIGITS = 16;

    public static final String HEADING = cell("REVISION");
    public static final String BLANK = cell("");

    private RevisionColumn() {}

    /** Includes the space before the next column. */
    public static String of(long revision) {
        return cell(Long.toString(revision));
    }

    private static String cell(String text) {
        return " ".repeat(Math.max(0, DIGITS - text.length())) + text + "  ";
    }
}
