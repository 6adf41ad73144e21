package io.metastore.cli.flags;

import io.metastore.disk.UserText;
import io.metastore.text.ControlCharacters;
import java.io.IOException;
import java.io.InputStream;
import java.io.PrintStream;
import java.nio.charset.StandardCharsets;
import java.util.Locale;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * The streams and variables of a command. Keys and values are bytes, so the output is a stream of
 * bytes too.
 *
 * @param in text that is read line by line, or the bytes of a value
 * @param out results
 * @param err errors, notes and questions
 */
public record Terminal(
        UserText in,
        PrintStream out,
        PrintStream err,
        Map<String, String> environment,
        Interaction interaction) {
    private static final UserText STANDARD_INPUT = new UserText(System.in);

    public Terminal {
        environment = Map.copyOf(environment);
    }

    public Terminal(
            InputStream in,
            PrintStream out,
            PrintStream err,
            Map<String, String> environment,
            Interaction interaction) {
        this(new UserText(in), out, err, environment, interaction);
    }

    /** The streams of this process, for people. */
    public static Terminal ofProcess(Map<String, String> environment) {
        return new Terminal(
                STANDARD_INPUT, System.out, System.err, environment, Interaction.ofProcess());
    }

    /** The same terminal for a program that must treat people like scripts. */
    public Terminal withoutInteraction() {
        return new Terminal(in, out, err, environment, Interaction.NONE);
    }

    public void print(byte[] text) {
        out.write(text, 0, text.length);
        out.flush();
    }

    /** Prints text. For people, its control characters are escaped. */
    public void print(String text) {
        String shown = interaction.reads() ? ControlCharacters.escapedInLines(text) : text;
        print(shown.getBytes(StandardCharsets.UTF_8));
    }

    /** Prints a line to the error stream, with its control characters escaped. */
    public void note(String line) {
        byte[] text =
                (ControlCharacters.escapedInLines(line) + "\n").getBytes(StandardCharsets.UTF_8);
        err.write(text, 0, text.length);
        err.flush();
    }

    /** Like {@link #note}, and red for people. */
    public void alert(String line) {
        boolean red =
                interaction.answers()
                        && environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !"dumb".equals(environment.get("TERM"));
        byte[] text =
                (red ? "\u001b[1;31m%s\u001b[0m\n" : "%s\n")
                        .formatted(ControlCharacters.escapedInLines(line))
                        .getBytes(StandardCharsets.UTF_8);
        err.write(text, 0, text.length);
        err.flush();
    }

    /** Shows people that input is expected. */
    public void prompt(String text) {
        if (interaction.answers()) {
            err.print(text);
            err.flush();
        }
    }

    /** Asks a question and returns whether the answer is yes. */
    public boolean confirm(String question) {
        err.print(question + " [y/N] ");
        err.flush();
        String answer = readLine();
        return answer != null && answer.strip().toLowerCase(Locale.ROOT).matches("y|yes");
    }

    /** Reads the rest of the input as bytes. */
    public byte[] readAll() {
        try {
            return in.rest();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Reads a line without its end, or null at the end of the input. */
    public @Nullable String readLine() {
        try {
            return in.readLine();
        } catch (IOException e) {
            throw unreadable(e);
        }
    }

    /** Adds the number of the line that was read last to a failure that it has caused. */
    public CommandFailure inLastLine(CommandFailure failure) {
        return failure.at("standard input", in.line());
    }

    private static CommandFailure unreadable(IOException cause) {
        return new CommandFailure(
                ExitCode.INVALID_INPUT, "cannot read standard input: " + cause.getMessage());
    }

    /** Asks for a password, which a terminal does not show. */
    public String readPassword(String prompt) {
        var console = System.console();
        if (console != null && in == STANDARD_INPUT) {
            char[] password = console.readPassword("%s", prompt);
            return password == null ? "" : new String(password);
        }
        print(prompt);
        String line = readLine();
        print("\n");
        return line == null ? "" : line;
    }
}
