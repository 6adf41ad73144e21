package io.metastore.cli.flags;

import io.metastore.text.ControlCharacters;
import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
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
        StandardInput in,
        PrintStream out,
        PrintStream err,
        Map<String, String> environment,
        Interaction interaction,
        Dialect dialect) {
    private static final StandardInput STANDARD_INPUT = new StandardInput(System.in);

    public Terminal {
        environment = Map.copyOf(environment);
    }

    public Terminal(
            InputStream in,
            PrintStream out,
            PrintStream err,
            Map<String, String> environment,
            Interaction interaction) {
        this(new StandardInput(in), out, err, environment, interaction, Dialect.ETCDCTL);
    }

    /** The streams of this process, for people. */
    public static Terminal ofProcess(Map<String, String> environment) {
        return new Terminal(
                STANDARD_INPUT,
                System.out,
                System.err,
                environment,
                Interaction.ofProcess(),
                Dialect.ETCDCTL);
    }

    /** The same terminal for a program that must treat people like scripts. */
    public Terminal withoutInteraction() {
        return new Terminal(in, out, err, environment, Interaction.NONE, dialect);
    }

    public Terminal as(Dialect other) {
        return new Terminal(in, out, err, environment, interaction, other);
    }

    /** The same terminal for a part of a command whose output the user does not get directly. */
    public Terminal writingTo(OutputStream results, OutputStream errors) {
        return new Terminal(
                in,
                new PrintStream(results, false, StandardCharsets.UTF_8),
                new PrintStream(errors, false, StandardCharsets.UTF_8),
                environment,
                interaction,
                dialect);
    }

    public void print(byte[] text) {
        out.write(text, 0, text.length);
        out.flush();
    }

    /** Prints text. For people and by tools, its control characters are escaped. */
    public void print(String text) {
        boolean safe = interaction.reads() || dialect == Dialect.TOOL;
        String shown = safe ? ControlCharacters.escapedInLines(text) : text;
        print(shown.getBytes(StandardCharsets.UTF_8));
    }

    /** Prints a line to the error stream, with its control characters escaped. */
    public void note(String line) {
        status(ControlCharacters.escapedInLines(line) + "\n");
    }

    /** Like {@link #note}, after the word with which errors and warnings begin. */
    public void error(String message) {
        note(dialect.errorPrefix + message);
    }

    /** Writes to the error stream as it is, and so can overwrite a line or color it. */
    public void status(String text) {
        byte[] bytes = text.getBytes(StandardCharsets.UTF_8);
        err.write(bytes, 0, bytes.length);
        err.flush();
    }

    /** Like {@link #note}, and red for people. */
    public void alert(String line) {
        boolean red =
                interaction.answers()
                        && environment.getOrDefault("NO_COLOR", "").isEmpty()
                        && !"dumb".equals(environment.get("TERM"));
        status(
                (red ? "\u001b[1;31m%s\u001b[0m\n" : "%s\n")
                        .formatted(ControlCharacters.escapedInLines(line)));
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
            return in.readAll();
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
