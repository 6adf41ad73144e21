package io.metastore.input;

import io.metastore.text.TextInput;
import java.io.IOException;
import java.io.InputStream;
import java.io.LineNumberReader;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;
import org.yaml.snakeyaml.LoaderOptions;
import org.yaml.snakeyaml.Yaml;
import org.yaml.snakeyaml.constructor.SafeConstructor;
import org.yaml.snakeyaml.error.MarkedYAMLException;
import org.yaml.snakeyaml.error.YAMLException;
import org.yaml.snakeyaml.nodes.Node;
import org.yaml.snakeyaml.nodes.ScalarNode;
import org.yaml.snakeyaml.nodes.Tag;
import org.yaml.snakeyaml.reader.ReaderException;

/** Reads a user's file in YAML or JSON, and leaves it to the caller what its values mean. */
public final class YamlFile {
    private static final int CHARACTERS_MAX = 1024 * 1024;
    private static final Set<Tag> SCALAR_TAGS =
            Set.of(Tag.STR, Tag.INT, Tag.FLOAT, Tag.BOOL, Tag.TIMESTAMP);

    private YamlFile() {}

    /**
     * A key or a value as it is written. Equal if the text is, so that a repeated key replaces the
     * earlier one.
     *
     * @param plain whether it has no quotes
     */
    public record Scalar(String text, boolean plain, int line) {
        @Override
        public boolean equals(@Nullable Object other) {
            return other instanceof Scalar scalar && text.equals(scalar.text);
        }

        @Override
        public int hashCode() {
            return text.hashCode();
        }

        @Override
        public String toString() {
            return text;
        }
    }

    /**
     * Returns a tree of maps, lists and {@link Scalar}s, in which null is a missing value.
     *
     * @throws IOException with the line and the cause, but without the text of the line, which may
     *     be secret
     */
    public static @Nullable Object read(Path file) throws IOException {
        return read(file, true);
    }

    /** Like {@link #read}, but a repeated key is an error. */
    public static @Nullable Object readUnique(Path file) throws IOException {
        return read(file, false);
    }

    /** Like {@link #readUnique(Path)}, for a text that may be longer than settings are. */
    public static @Nullable Object readUnique(InputStream in, int charactersMax)
            throws IOException {
        return read(text(in, charactersMax), false);
    }

    private static @Nullable Object read(Path file, boolean repeats) throws IOException {
        try (InputStream in = Files.newInputStream(file)) {
            return read(text(in, CHARACTERS_MAX), repeats);
        }
    }

    private static @Nullable Object read(StringBuilder text, boolean repeats) throws IOException {
        while (true) {
            try {
                return document(text.toString(), repeats);
            } catch (MarkedYAMLException e) {
                if (!repaired(text, e)) {
                    throw malformed(e.getProblemMark().getLine() + 1, reason(e) + hint(text));
                }
            } catch (ReaderException e) {
                throw malformed(
                        lineOf(text, text.indexOf(Character.toString(e.getCodePoint()))),
                        "it contains the character U+%04X".formatted(e.getCodePoint()));
            } catch (YAMLException | ClassCastException e) {
                throw new IOException("it is not valid YAML: " + e.getMessage(), e);
            }
        }
    }

    /** The value of a key in a map of the tree. */
    public static @Nullable Object get(Map<?, ?> map, String key) {
        return map.get(new Scalar(key, true, 0));
    }

    private static StringBuilder text(InputStream bytes, int charactersMax) throws IOException {
        // Gives a line feed for each line end.
        var in = new LineNumberReader(new TextInput(bytes));
        var text = new StringBuilder();
        for (int next = in.read(); next >= 0; next = in.read()) {
            if (text.append((char) next).length() > charactersMax) {
                throw new IOException("it has more than " + charactersMax + " characters");
            }
        }
        return text;
    }

    /** Empty documents do not count: many files begin or end with {@code ---}. */
    private static @Nullable Object document(String text, boolean repeats) throws IOException {
        List<Object> documents = new ArrayList<>();
        for (Object document : new Yaml(new AsWritten(repeats)).loadAll(text)) {
            if (document != null) {
                documents.add(document);
            }
        }
        if (documents.size() > 1) {
            throw new IOException("it contains several documents; remove the --- between them");
        }
        return documents.isEmpty() ? null : documents.get(0);
    }

    /**
     * The library rejects two things that YAML and JSON allow: tabs between tokens, and the escape
     * {@code \/}. Replacing them only where it stumbles leaves the text of values as it is.
     */
    private static boolean repaired(StringBuilder text, MarkedYAMLException failure) {
        int place = text.offsetByCodePoints(0, failure.getProblemMark().getIndex());
        if (failure.getProblem().startsWith("found unknown escape character /")) {
            text.deleteCharAt(place - 1);
            return true;
        }
        if (!isTab(failure) || indentsBlock(text, place)) {
            return false;
        }
        text.setCharAt(place, ' ');
        return true;
    }

    private static boolean isTab(MarkedYAMLException failure) {
        return failure.getProblem().startsWith("found character '\\t");
    }

    /** There, the width of a tab would decide which section a key belongs to. */
    private static boolean indentsBlock(StringBuilder text, int tab) {
        String before = text.substring(text.lastIndexOf("\n", tab) + 1, tab);
        String after = text.substring(tab).lines().findFirst().orElse("").strip();
        boolean json = text.toString().stripLeading().startsWith("{");
        return !json && before.isBlank() && !after.isEmpty() && !after.startsWith("#");
    }

    private static String reason(MarkedYAMLException failure) {
        if (isTab(failure)) {
            return "it is indented with a tab; use spaces";
        }
        var mark = failure.getContextMark();
        return mark == null || failure.getContext() == null
                ? failure.getProblem()
                : "%s %s from line %d"
                        .formatted(failure.getProblem(), failure.getContext(), mark.getLine() + 1);
    }

    /** Text that was copied from a web page looks right. */
    private static String hint(StringBuilder text) {
        int place = text.indexOf(":\u00A0");
        return place < 0 ? "" : "; line %d has a no-break space".formatted(lineOf(text, place));
    }

    private static long lineOf(StringBuilder text, int place) {
        return text.substring(0, place + 1).lines().count();
    }

    private static IOException malformed(long line, String reason) {
        return new IOException("line %d is not valid YAML: %s".formatted(line, reason));
    }

    /** YAML's own types would turn {@code 01} into 1, {@code no} into false and text into dates. */
    private static final class AsWritten extends SafeConstructor {
        AsWritten(boolean repeats) {
            super(new LoaderOptions());
            loadingConfig.setAllowDuplicateKeys(repeats);
            loadingConfig.setCodePointLimit(Integer.MAX_VALUE);
        }

        @Override
        protected Object constructObject(Node node) {
            return node instanceof ScalarNode scalar && SCALAR_TAGS.contains(node.getTag())
                    ? new Scalar(
                            scalar.getValue(), scalar.isPlain(), node.getStartMark().getLine() + 1)
                    : super.constructObject(node);
        }
    }
}
