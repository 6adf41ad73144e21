package io.metastore.cli.output;

import io.metastore.cli.flags.Arguments;
import io.metastore.cli.flags.CommandFailure;
import io.metastore.cli.flags.Dialect;
import io.metastore.cli.flags.ExitCode;
import io.metastore.cli.flags.Flag;
import io.metastore.cli.flags.Terminal;
import java.util.List;
import java.util.Set;
import java.util.function.Consumer;

/** Prints responses in the format that the user has chosen. */
public final class Output {
    /** The flags that choose the format. */
    public static final List<Flag> FLAGS =
            List.of(
                    Flag.text(
                                    "write-out",
                                    "simple",
                                    "Output format: simple, fields, json, protobuf, table or raw.")
                            .or('w')
                            .ofEtcdctl(),
                    Flag.bool("hex", "Print keys, values and IDs in hexadecimal.").ofEtcdctl());

    /** The same for a tool, which has fewer formats. */
    public static final Flag OF_TOOLS =
            Flag.choice("write-out", "simple", List.of("simple", "table", "json"), "Output format.")
                    .or('w')
                    .ofEtcdctl();

    public static final Set<String> FORMATS =
            Set.of("simple", "fields", "json", "protobuf", "table", "raw");

    private final Terminal terminal;
    private final String format;
    private final boolean hex;

    /**
     * @throws CommandFailure if there is no such format
     */
    public Output(Arguments arguments, Terminal terminal) {
        this.terminal = terminal;
        this.format = arguments.text("write-out");
        this.hex = terminal.dialect() == Dialect.ETCDCTL && arguments.isOn("hex");
        if (!isFormat(format)) {
            throw new CommandFailure(ExitCode.BAD_FEATURE, "unsupported output format");
        }
    }

    /** Whether the format exists. */
    public static boolean isFormat(String name) {
        return FORMATS.contains(name);
    }

    public boolean isSimple() {
        return format.equals("simple");
    }

    public boolean isFields() {
        return format.equals("fields");
    }

    public boolean isJson() {
        return format.equals("json");
    }

    public boolean isTable() {
        return format.equals("table");
    }

    /** For a command that must not fail for its format after it has changed something. */
    public void requireOneOf(String... formats) {
        if (!List.of(formats).contains(format)) {
            throw Answer.unsupported(format);
        }
    }

    public void print(Answer answer) {
        switch (format) {
            case "fields" -> lines(answer::fields);
            case "table" -> terminal.print(answer.tableText().stripTrailing() + "\n");
            case "json" -> terminal.print(answer.json(hex).stripTrailing() + "\n");
            case "protobuf" -> terminal.print(answer.protobuf());
            case "raw" -> terminal.print(answer.raw());
            default -> lines(answer::simple);
        }
    }

    /** Prints one line that is the same in all formats. */
    public void line(String text) {
        lines(lines -> lines.line(text));
    }

    private void lines(Consumer<Lines> content) {
        Lines lines = new Lines(hex, terminal.interaction().reads());
        content.accept(lines);
        terminal.print(lines.toBytes());
    }
}
