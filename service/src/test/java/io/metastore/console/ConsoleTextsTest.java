package io.metastore.console;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;
import java.util.TreeSet;
import java.util.regex.MatchResult;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Every text of the console exists in both languages, and is used. */
final class ConsoleTextsTest {
    private static final Path CONSOLE = Path.of("src/main/resources/console");
    private static final Pattern TEXT =
            Pattern.compile(
                    "^ *'([\\w.-]+)':(.*?)(?=^ *'[\\w.-]+':|^};)",
                    Pattern.MULTILINE | Pattern.DOTALL);
    private static final Pattern PARAMETER = Pattern.compile("\\{\\w+}");
    private static final Pattern CALL = Pattern.compile("\\bt\\('([^']+)'");
    private static final Pattern QUOTED = Pattern.compile("'([\\w-]+\\.[\\w.-]+)'");
    private static final Pattern TEMPLATE = Pattern.compile("`([\\w.-]*\\$\\{[^`]+)`");
    private static final Pattern PLURAL = Pattern.compile("\\.(one|other)$");

    /** The parameters of each text. Forms for one and many count as one text. */
    private static Map<String, Set<String>> texts(String language) {
        Map<String, Set<String>> texts = new TreeMap<>();
        TEXT.matcher(readFile(CONSOLE.resolve("i18n/" + language + ".js")))
                .results()
                .forEach(
                        text ->
                                texts.computeIfAbsent(
                                                withoutForm(text.group(1)), key -> new TreeSet<>())
                                        .addAll(found(PARAMETER, text.group(2))));
        return texts;
    }

    private static String withoutForm(String key) {
        return PLURAL.matcher(key).replaceFirst("");
    }

    private static List<String> read(Path directory) {
        try (Stream<Path> files = Files.walk(directory)) {
            return files.filter(file -> file.toString().endsWith(".js"))
                    .map(ConsoleTextsTest::readFile)
                    .toList();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static String readFile(Path file) {
        try {
            return Files.readString(file);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static Set<String> found(Pattern pattern, String text) {
        return pattern.matcher(text)
                .results()
                .map(match -> match.group(match.groupCount()))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    private static String sources() {
        return Stream.of("api", "pages", "parts", ".")
                .flatMap(
                        directory ->
                                directory.equals(".")
                                        ? Stream.of(readFile(CONSOLE.resolve("app.js")))
                                        : read(CONSOLE.resolve(directory)).stream())
                .collect(Collectors.joining("\n"));
    }

    @Test
    void both_languages_have_the_same_texts_with_the_same_parameters() {
        assertThat(texts("zh")).isEqualTo(texts("en"));
    }

    @Test
    void no_text_is_missing() {
        assertThat(texts("en").keySet())
                .containsAll(
                        found(CALL, sources()).stream()
                                .map(ConsoleTextsTest::withoutForm)
                                .toList());
    }

    @Test
    void every_text_is_used() {
        String sources = sources();
        Set<String> named =
                found(QUOTED, sources).stream()
                        .map(ConsoleTextsTest::withoutForm)
                        .collect(Collectors.toSet());
        List<Pattern> templates =
                TEMPLATE.matcher(sources).results().map(ConsoleTextsTest::pattern).toList();

        // The variant for tenants is used wherever the usual text is, which must exist.
        Set<String> keys = texts("en").keySet();
        List<String> usual = keys.stream().map(key -> key.replaceFirst("\\.tenant$", "")).toList();
        assertThat(usual)
                .isSubsetOf(keys)
                .allMatch(
                        key ->
                                named.contains(key)
                                        || named.contains(group(key))
                                        || templates.stream()
                                                .anyMatch(any -> any.matcher(key).matches()));
    }

    /** Components take the beginning of several texts, such as {@code access.kind}. */
    private static String group(String key) {
        return key.substring(0, Math.max(0, key.lastIndexOf('.')));
    }

    /** From {@code page.${name}} to all texts that it may mean. */
    private static Pattern pattern(MatchResult template) {
        return Pattern.compile(
                Stream.of(template.group(1).split("\\$\\{[^}]*}", -1))
                        .map(Pattern::quote)
                        .collect(Collectors.joining("[\\w-]+")));
    }

    @ParameterizedTest
    @ValueSource(strings = {"en", "zh"})
    void texts_are_found(String language) {
        assertThat(texts(language)).hasSizeGreaterThan(50);
    }
}
