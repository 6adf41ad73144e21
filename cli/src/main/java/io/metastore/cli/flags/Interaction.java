package io.metastore.cli.flags;

/**
 * What a person does at the terminal. Scripts get neither questions nor changed output.
 *
 * @param reads whether a person reads the standard output
 * @param answers whether a person can answer questions
 */
public record Interaction(boolean reads, boolean answers) {
    /** The command runs in a script. */
    public static final Interaction NONE = new Interaction(false, false);

    /** The launcher sets these properties, because Java cannot tell which streams are terminals. */
    private static final String INPUT = "io.metastore.terminal.in";

    private static final String OUTPUT = "io.metastore.terminal.out";
    private static final String ERRORS = "io.metastore.terminal.err";

    static Interaction ofProcess() {
        // Questions go to the error stream, so that the output can be redirected.
        return new Interaction(
                Boolean.getBoolean(OUTPUT),
                Boolean.getBoolean(INPUT) && Boolean.getBoolean(ERRORS));
    }
}
