package io.metastore.console;

import static java.nio.charset.StandardCharsets.UTF_8;

import java.io.ByteArrayOutputStream;
import java.util.HashMap;
import java.util.Locale;
import java.util.Map;
import java.util.SortedMap;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * All files of the console, ready to be sent. Only what is in this map can be read from outside.
 * Immutable.
 */
final class ConsoleFiles {
    private static final String PAGE = "index.html";
    private static final Pattern IMPORT_MAP =
            Pattern.compile("<script type=\"importmap\">(.*?)</script>", Pattern.DOTALL);

    private final Map<String, ConsoleFile> files = new HashMap<>();
    private final String version;
    private final ConsoleFile page;
    private final String policy;

    /**
     * Prepares the files.
     *
     * @param contents by path; must contain the page
     */
    ConsoleFiles(SortedMap<String, byte[]> contents, ConsoleSettings settings) {
        contents.forEach((name, content) -> files.put(name, ConsoleFile.of(name, content)));
        files.put(StyleSheet.NAME, ConsoleFile.of(StyleSheet.NAME, StyleSheet.joined(contents)));
        files.remove(PAGE);
        version = version(contents);
        String html = fill(new String(contents.get(PAGE), UTF_8), settings);
        page = ConsoleFile.of(PAGE, html.getBytes(UTF_8));
        policy = policy(html);
    }

    /** The page with the links to everything else. */
    ConsoleFile page() {
        return page;
    }

    @Nullable ConsoleFile named(String name) {
        return files.get(name);
    }

    /** Changes with any of the files, and is the same on all members with the same program. */
    String version() {
        return version;
    }

    /** The content security policy: it permits nothing but our own files and the import map. */
    String policy() {
        return policy;
    }

    private static String version(SortedMap<String, byte[]> contents) {
        var all = new ByteArrayOutputStream();
        contents.forEach(
                (name, content) -> {
                    all.writeBytes(name.getBytes(UTF_8));
                    all.writeBytes(content);
                });
        return Fingerprints.hex(all.toByteArray());
    }

    private String fill(String template, ConsoleSettings settings) {
        return template.replace("{version}", version)
                .replace("{mode}", settings.mode().name().toLowerCase(Locale.ROOT))
                .replace("{color}", escape(settings.color()))
                .replace("{label}", escape(settings.label()));
    }

    private static String escape(String text) {
        return text.replace("&", "&amp;").replace("\"", "&quot;").replace("<", "&lt;");
    }

    private static String policy(String html) {
        Matcher map = IMPORT_MAP.matcher(html);
        if (!map.find()) {
            throw new IllegalArgumentException("the page has no import map");
        }
        return "default-src 'none'; script-src 'self' '"
                + Fingerprints.forPolicy(map.group(1).getBytes(UTF_8))
                + "'; style-src 'self'; img-src 'self' data:; connect-src 'self';"
                + " base-uri 'none'; form-action 'self'; frame-ancestors 'none'";
    }
}
