package io.metastore.cli.tool;

import io.metastore.text.ControlCharacters;
import java.io.PrintWriter;

/**
 * The output streams of a command. Control characters are escaped, because names of members and
 * files are part of results and errors.
 *
 * @param out results
 * @param err errors and progress
 */
public record Console(PrintWriter out, PrintWriter err) {
    /** Prints a result. */
    public void print(String text) {
        out.print(ControlCharacters.escapedInLines(text));
        out.flush();
    }

    /** Prints an error in one line. */
    public void error(String message) {
        err.println("metastore: " + ControlCharacters.escapedInLines(message));
        err.flush();
    }
}
