package io.metastore.tls;

import io.metastore.disk.UserText;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/**
 * One section of a file in PEM format.
 *
 * @param label what it contains, such as {@code CERTIFICATE}
 * @param line where it begins
 * @param text with its first and last line, without indentation
 */
record PemSection(String label, int line, String text) {
    private static final Pattern BEGIN = Pattern.compile("-----BEGIN (.+?)-----");

    /** Joining files that lack their last line feed puts the next section on the same line. */
    private static final Pattern END = Pattern.compile("(-----END .+?-----)\uFEFF?(.*)");

    /**
     * Finds the sections, and skips the text between them.
     *
     * @param path the file, for error messages
     * @throws UnusableCertificateException if a section has no end
     */
    static List<PemSection> all(Path path, byte[] content) {
        List<PemSection> sections = new ArrayList<>();
        List<String> lines = UserText.lenientLines(content);
        PemSection open = null;
        var text = new StringBuilder();
        for (int index = 0; index < lines.size(); index++) {
            String line = lines.get(index).strip();
            Matcher end = END.matcher(line);
            if (open != null && end.matches()) {
                sections.add(new PemSection(open.label, open.line, text + end.group(1) + "\n"));
                open = null;
                line = end.group(2).strip();
            }
            Matcher begin = BEGIN.matcher(line);
            if (begin.lookingAt()) {
                if (open != null) {
                    break;
                }
                open = new PemSection(begin.group(1), index + 1, "");
                text.setLength(0);
            }
            text.append(line).append('\n');
        }
        if (open != null) {
            throw new UnusableCertificateException(
                    "%s is not a valid PEM file: the section in line %d has no END line"
                            .formatted(path, open.line));
        }
        return sections;
    }

    @Override
    public String toString() {
        return label;
    }
}
